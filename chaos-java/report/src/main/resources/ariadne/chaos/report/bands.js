// Draws the faults: as labelled tabs in the lanes of their nodes, and as coloured bands behind the
// other charts. The table of faults has the same labels. A fault without an effect has a hollow tab
// and no band.
const Bands = (() => {
  const tabHeight = 12;
  const top = 8;
  // More bands than this would hide a chart, so they appear only after zooming in.
  const maxBands = 40;

  const look = f => f.colour + (f.ineffective ? " ineffective" : "");
  const title = f => `${f.label} ${f.kind}${f.ineffective ? " (no effect)" : ""}`;
  const within = (x, range) => Data.faults
    .map(f => ({ f, left: Math.max(range[0], x(f.start)), right: Math.min(range[1], x(f.end)) }))
    .filter(b => x(b.f.end) >= range[0] && x(b.f.start) <= range[1])
    .map(b => ({ ...b, width: Math.max(2, b.right - b.left) }));

  function tabText({ f, width }) {
    const long = title(f);
    if (width > long.length * 5.8 + 8) return long;
    return width > f.label.length * 6.4 + 3 ? f.label : "";
  }

  function draw(g, x, range, bottom) {
    const bands = within(x, range).filter(b => !b.f.ineffective);
    g.selectAll(null).data(bands.length > maxBands ? [] : bands).join("rect")
      .attr("class", b => "band " + b.f.colour)
      .attr("x", b => b.left).attr("width", b => b.width)
      .attr("y", top).attr("height", bottom - top)
      .append("title").text(b => `${title(b.f)}: ${b.f.description}`);
  }

  // The faults of one node. Those that overlap in time get different rows.
  function lane(node) {
    const ends = [];
    const rows = new Map();
    for (const f of Data.faults.filter(f => !f.lanes.length || f.lanes.includes(node))) {
      const free = ends.findIndex(end => end <= f.start);
      rows.set(f, free < 0 ? ends.length : free);
      ends[rows.get(f)] = f.end;
    }
    return { rows, height: ends.length * (tabHeight + 1) };
  }

  function drawLane(g, x, range, { rows }, laneTop) {
    const y = b => laneTop + rows.get(b.f) * (tabHeight + 1);
    const tabs = g.selectAll(null).data(within(x, range).filter(b => rows.has(b.f))).join("g");
    tabs.append("rect")
      .attr("class", b => "tab " + look(b.f))
      .attr("x", b => b.left).attr("width", b => b.width)
      .attr("y", y).attr("height", tabHeight).attr("rx", 2);
    tabs.append("text")
      .attr("class", b => "tab-text " + look(b.f))
      .attr("x", b => b.left + 2).attr("y", b => y(b) + 10).text(tabText);
    tabs.append("title").text(b => `${title(b.f)}: ${b.f.description}`);
  }

  const activeAt = t => Data.faults.filter(f => t >= f.start && t <= f.end);

  // Hatch patterns, so that colour is not the only difference.
  function hatches(svg) {
    const defs = svg.append("defs");
    const colours = [...Data.faults, ...Data.down].map(span => span.colour);
    for (const kind of new Set(["info", ...colours])) {
      const pattern = defs.append("pattern").attr("id", "hatch-" + kind)
        .attr("width", 5).attr("height", 5).attr("patternUnits", "userSpaceOnUse")
        .attr("patternTransform", `rotate(${kind === "pink" ? -45 : 45})`);
      pattern.append("rect").attr("class", "hatch-background").attr("width", 5).attr("height", 5);
      pattern.append("line").attr("class", "hatch " + kind)
        .attr("x1", 1).attr("x2", 1).attr("y1", 0).attr("y2", 5);
    }
  }

  return { top, draw, lane, drawLane, title, activeAt, hatches };
})();
