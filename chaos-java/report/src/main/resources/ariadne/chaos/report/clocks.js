// A lane for each node with a clock offset. All lanes share a scale, so that noise does not look
// like a jump. A label gives each lane's largest offset.
(() => {
  const lane = 46;
  const minMillis = 1;
  const maxOffset = c => d3.max(c.samples, s => Math.abs(s.millis)) || 0;
  const skewed = Data.clocks.filter(c => maxOffset(c) >= minMillis);
  const correct = Data.clocks.filter(c => maxOffset(c) < minMillis);
  if (!skewed.length) return;
  const extent = d3.extent([0, ...skewed.flatMap(c => d3.extent(c.samples, s => s.millis))]);

  function draw(g, x, size, clip) {
    const inner = g.append("g").attr("clip-path", clip);
    skewed.forEach((clock, i) => {
      const top = size.top + 8 + i * lane;
      const y = d3.scaleLinear(extent, [top + lane - 10, top]);
      Axes.values(g, y, [0], size.range, () => "");
      g.append("text").attr("class", "ink").attr("text-anchor", "end")
        .attr("x", size.range[0] - 7).attr("y", top + (lane - 10) / 2 + 4).text(clock.node);
      const curve = clock.sparse ? d3.curveStepAfter : d3.curveLinear;
      const line = d3.line().curve(curve).x(s => x(s.time)).y(s => y(s.millis));
      const area = d3.area().curve(curve).x(s => x(s.time)).y0(y(0)).y1(s => y(s.millis));
      // There is no line for a time when the node was down.
      for (const segment of clock.segments) {
        inner.append("path").attr("class", "offset-area").attr("d", area(segment));
        inner.append("path").attr("class", "offset").attr("d", line(segment));
      }
      inner.selectAll(null).data(clock.sparse ? clock.samples : []).join("circle")
        .attr("class", "offset-dot").attr("r", 2.5)
        .attr("cx", s => x(s.time)).attr("cy", s => y(s.millis));
      peak(inner, clock, x, y);
    });
  }

  function peak(g, clock, x, y) {
    const [from, to] = x.domain();
    const seen = clock.samples.filter(s => s.time >= from && s.time <= to);
    const reach = d3.max(seen, s => Math.abs(s.millis)) || 0;
    if (reach < minMillis) return;
    const top = seen.findLast(s => Math.abs(s.millis) >= reach * 0.98);
    const end = x(top.time) > x.range()[1] - 70;
    const [bottom, ceiling] = y.range();
    const baseline = y(top.millis) + (top.millis > 0 ? 10 : -2);
    g.append("text").attr("class", "halo ink").attr("text-anchor", end ? "end" : "start")
      .attr("x", x(top.time) + (end ? -5 : 5))
      .attr("y", Math.max(ceiling + 10, Math.min(bottom - 2, baseline)))
      .text(Format.offset(top.millis));
  }

  function offset(clock, t) {
    if (clock.sparse) {
      const last = clock.samples.findLast(s => s.time <= t);
      return last ? Format.offset(last.millis) : "not measured";
    }
    const samples = clock.segments
      .find(s => t >= s[0].time && t <= s[s.length - 1].time);
    if (!samples) return "down";
    const i = Math.min(samples.length - 1, d3.bisector(s => s.time).right(samples, t));
    const before = samples[Math.max(0, i - 1)];
    const after = samples[i];
    const share = (t - before.time) / (after.time - before.time || 1);
    return Format.offset(before.millis + (after.millis - before.millis) * share);
  }

  const summary = correct.length
    ? `${correct.map(c => c.node).join(", ")} always within ${minMillis} ms`
    : "";
  Charts.add({
    id: "clocks",
    hasLanes: true,
    title: "Clock offsets",
    note: "all nodes on one scale" + (skewed[0].sparse ? "; measured only at the dots" : ""),
    label: "Offset of each node's clock over time. "
      + skewed.map(c => `${c.node} up to ${Format.latency(maxOffset(c))}`).join(", "),
    height: () => Bands.top + 12 + skewed.length * lane + 22,
    draw,
    read: t => skewed.map(c => `${c.node} ${offset(c, t)}`).join(" · "),
    summary: () => summary
  });
})();
