// Operations per second: ok upwards, failed and indeterminate downwards. Those have their own scale,
// since a few would be invisible next to thousands.
(() => {
  const [ok, fail, info] = Data.perSecond;
  const maxOk = d3.max(ok) || 1;
  const maxNotOk = d3.max(ok, (_, i) => fail[i] + info[i]) || 0;

  function steps(values) {
    const list = Data.windows.map((w, i) => [w.start, values[i]]);
    list.push([Data.end, values[values.length - 1]]);
    return list;
  }

  function draw(g, x, size, clip) {
    const middle = maxNotOk > 0 ? size.bottom - 48 : size.bottom;
    const up = d3.scaleLinear([0, maxOk], [middle, size.top + 8]).nice(3);
    const inner = g.append("g").attr("clip-path", clip);
    inner.append("path").attr("class", "rate ok").attr("d", d3.area().curve(d3.curveStepAfter)
      .x(d => x(d[0])).y0(middle).y1(d => up(d[1]))(steps(ok)));
    if (maxNotOk > 0) {
      const down = d3.scaleLinear([0, maxNotOk], [middle, size.bottom - 2]);
      bars(inner, x, fail, () => 0, down, "fail");
      bars(inner, x, info, i => fail[i], down, "info");
      const tick = d3.ticks(0, maxNotOk, 1).filter(t => t > 0).pop() || maxNotOk;
      Axes.values(g, down, [tick], size.range, t => Format.rate(t) + " /s");
    }
    const ticks = up.ticks((middle - size.top) / 36);
    Axes.values(g, up, ticks, size.range, t => t === 0 ? "0" : Format.rate(t) + " /s");
    unavailable(inner, x, middle - 9);
  }

  function bars(g, x, values, base, down, name) {
    const all = d3.range(values.length).filter(i => values[i] > 0);
    g.selectAll(null).data(all).join("rect").attr("class", "rate " + name)
      .attr("x", i => x(Data.windows[i].start) + 0.5)
      .attr("width", i => Math.max(1, x(Data.windows[i].end) - x(Data.windows[i].start) - 1))
      .attr("y", i => down(base(i)))
      .attr("height", i => Math.max(1, down(base(i) + values[i]) - down(base(i))));
  }

  function unavailable(g, x, y) {
    const { start, end } = Data.unavailable;
    const [from, to] = x.domain();
    if (end - start < Data.end / 300 || end < from || start > to) return;
    g.append("path").attr("class", "unavailable")
      .attr("d", `M${x(start)},${y - 4}v8M${x(start)},${y}H${x(end)}M${x(end)},${y - 4}v8`);
    // The outage excludes the time in which the lab stalled or sent nothing.
    const duration = Format.latency(Data.outage * 1000)
      + (Data.outage < 0.9 * (end - start) ? ` of ${Format.latency((end - start) * 1000)}` : "");
    const text = g.append("text").attr("class", "halo ink").attr("y", y - 7)
      .attr("text-anchor", "middle");
    const room = () => text.node().getComputedTextLength();
    // Between the two ends there are no bars, so the text is readable.
    const [left, right] = [x(Math.max(start, from)), x(Math.min(end, to))];
    text.text(`unavailable for ${duration}`);
    if (room() > right - left) text.text(duration);
    const [min, max] = x.range();
    const half = room() / 2 + 2;
    text.attr("x", Math.max(min + half, Math.min(max - half, (left + right) / 2)));
  }

  Charts.add({
    id: "rate",
    title: "Throughput",
    note: maxNotOk > 0
      ? "operations per second; failed and indeterminate downwards, on their own scale"
      : "operations per second",
    label: `Operations per second over time. At most ${Format.rate(maxOk)} ok, and `
      + `${Format.rate(maxNotOk)} failed or indeterminate.`,
    height: width => Bands.top + (width < 560 ? 140 : 170),
    draw,
    read(t) {
      const w = Data.windowAt(t);
      return `${Format.rate(ok[w])} ok · ${Format.rate(fail[w])} failed · `
        + `${Format.rate(info[w])} indeterminate per second`;
    }
  });
})();
