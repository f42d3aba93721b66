// Draws the faults, in the same way in every chart: a coloured band over the time of the fault, and
// above it a tab with its label. The table of faults has the same labels. A fault without an
// effect has a hollow tab and no band.
const Bands = (() => {
  const lanes = Math.min(4, d3.max(Data.faults, f => f.lane + 1) || 0);
  const tabHeight = 13;
  const top = lanes * (tabHeight + 1) + 6;

  const laneOf = f => Math.min(f.lane, lanes - 1);
  const look = f => f.colour + (f.ineffective ? " ineffective" : "");
  const title = f => `${f.label} ${f.kind}${f.ineffective ? " (no effect)" : ""}`;
  const within = (x, range) => Data.faults
    .map(f => ({ f, left: Math.max(range[0], x(f.start)), right: Math.min(range[1], x(f.end)) }))
    .filter(b => x(b.f.end) >= range[0] && x(b.f.start) <= range[1])
    .map(b => ({ ...b, width: Math.max(2, b.right - b.left) }));

  function tabText({ f, width }, withKind) {
    const long = title(f);
    if (withKind && width > long.length * 5.8 + 8) return long;
    if (width > f.label.length * 6.4 + 3) return f.label;
    return width > 9 ? f.label[0] : "";
  }

  function draw(g, x, range, bottom, withKind) {
    const bands = within(x, range);
    g.selectAll(null).data(bands.filter(b => !b.f.ineffective)).join("rect")
      .attr("class", b => "band " + b.f.colour)
      .attr("x", b => b.left).attr("width", b => b.width)
      .attr("y", b => laneOf(b.f) * (tabHeight + 1) + 4)
      .attr("height", b => bottom - laneOf(b.f) * (tabHeight + 1) - 4);
    const tabs = g.selectAll(null).data(bands).join("g");
    tabs.append("rect")
      .attr("class", b => "tab " + look(b.f))
      .attr("x", b => b.left).attr("width", b => b.width)
      .attr("y", b => laneOf(b.f) * (tabHeight + 1) + 4).attr("height", tabHeight).attr("rx", 2);
    tabs.append("text")
      .attr("class", b => "tab-text " + look(b.f))
      .attr("x", b => b.left + (b.width > 24 ? 4 : b.width / 2))
      .attr("text-anchor", b => b.width > 24 ? "start" : "middle")
      .attr("y", b => laneOf(b.f) * (tabHeight + 1) + 14)
      .text(b => tabText(b, withKind));
    tabs.append("title").text(b => `${title(b.f)}: ${b.f.description}`);
  }

  const activeAt = t => Data.faults.filter(f => t >= f.start && t <= f.end);

  // Hatch patterns, so that colour is not the only difference.
  function hatches(svg) {
    const defs = svg.append("defs");
    for (const kind of new Set(["info", ...Data.faults.map(f => f.colour)])) {
      const pattern = defs.append("pattern").attr("id", "hatch-" + kind)
        .attr("width", 5).attr("height", 5).attr("patternUnits", "userSpaceOnUse")
        .attr("patternTransform", `rotate(${kind === "pink" ? -45 : 45})`);
      pattern.append("rect").attr("class", "hatch-background").attr("width", 5).attr("height", 5);
      pattern.append("line").attr("class", "hatch " + kind)
        .attr("x1", 1).attr("x2", 1).attr("y1", 0).attr("y2", 5);
    }
  }

  return { top, draw, title, activeAt, hatches };
})();
