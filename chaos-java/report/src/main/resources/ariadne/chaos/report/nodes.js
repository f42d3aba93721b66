// A lane for each node: when it led, when it was down, and below that its faults.
(() => {
  const stateHeight = 20;
  const nodes = [...new Set([...Data.nodes, ...Data.leaderships.map(l => l.node),
    ...Data.down.map(d => d.node)])];
  if (!Data.leaderships.length && !Data.down.length && !Data.faults.length) return;

  const hasLeaders = Data.leaderships.length > 0;
  const lanes = nodes.map(Bands.lane);
  const above = count => Bands.top + d3.sum(lanes.slice(0, count), l => stateHeight + l.height + 6);
  const middle = node => above(nodes.indexOf(node)) + stateHeight / 2;

  function draw(g, x, size, clip) {
    g.selectAll(null).data(nodes).join("line").attr("class", "grid")
      .attr("x1", size.range[0]).attr("x2", size.range[1])
      .attr("y1", (_, i) => above(i) - 2).attr("y2", (_, i) => above(i) - 2);
    g.selectAll(null).data(nodes).join("text").attr("class", "ink").attr("text-anchor", "end")
      .attr("x", size.range[0] - 7).attr("y", n => middle(n) + 4).text(n => n);
    const inner = g.append("g").attr("clip-path", clip);
    const seen = s => x(s.end) >= size.range[0] && x(s.start) <= size.range[1];
    const left = s => Math.max(size.range[0], x(s.start));
    const width = s => Math.max(2, Math.min(size.range[1], x(s.end)) - left(s));
    lanes.forEach((lane, i) => Bands.drawLane(inner, x, size.range, lane, above(i) + stateHeight));
    leads(inner, Data.leaderships.filter(seen), left, width, s => middle(s.node));
    downs(inner, Data.down.filter(seen), left, width, s => middle(s.node));
  }

  function leads(g, spans, left, width, y) {
    const groups = g.selectAll(null).data(spans).join("g");
    groups.append("rect").attr("class", "lead").attr("rx", 2).attr("height", 16)
      .attr("x", left).attr("width", width).attr("y", s => y(s) - 8);
    groups.append("text").attr("class", "lead-text").attr("x", s => left(s) + 5)
      .attr("y", s => y(s) + 4)
      .text(s => [`leads ${s.ballot}`, s.ballot, ""].find(t => width(s) > t.length * 6 + 8) || "");
  }

  function downs(g, spans, left, width, y) {
    const groups = g.selectAll(null).data(spans).join("g");
    groups.append("rect").attr("class", s => "down " + s.colour).attr("rx", 2)
      .attr("fill", s => `url(#hatch-${s.colour})`).attr("height", 14)
      .attr("x", left).attr("width", width).attr("y", s => y(s) - 7);
    // If two overlap, only the upper one gets its letter.
    const middle = s => left(s) + width(s) / 2;
    const covered = (s, i) => spans.slice(i + 1)
      .some(t => t.node === s.node && width(t) > 12 && Math.abs(middle(t) - middle(s)) < 14);
    groups.filter((s, i) => width(s) > 12 && !covered(s, i)).append("text")
      .attr("class", "down-text halo")
      .attr("x", middle).attr("text-anchor", "middle")
      .attr("y", s => y(s) + 4).text(s => s.letter);
    groups.append("title").text(s => `${s.node} down: ${s.kind}`);
  }

  function read(t) {
    const at = s => t >= s.start && t <= s.end;
    const leaders = Data.leaderships.filter(at).map(l => `${l.node} leads, ballot ${l.ballot}`);
    const downs = Data.down.filter(at).map(d => `${d.node} down (${d.kind})`);
    const lead = hasLeaders ? [leaders.join(", ") || "no leader"] : [];
    return [...lead, ...downs].join(" · ") || "all nodes up";
  }

  Charts.add({
    id: "nodes",
    hasLanes: true,
    title: hasLeaders ? "Leaders and faults, by node" : "Faults, by node",
    note: (hasLeaders ? "grey: leader, with its ballot; " : "") + "hatched: down, as observed",
    label: (hasLeaders ? `Leaders over time; terms: ${Data.leaderships.length}. ` : "")
      + `Nodes that were down over time; outages: ${Data.down.length}.`,
    height: () => above(nodes.length) + 22,
    draw,
    read
  });
})();
