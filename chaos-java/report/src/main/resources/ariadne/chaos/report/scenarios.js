// The band of scenarios: a button for each attempt, on the time axis of the overview strip. It
// always shows the whole test, so that every attempt stays within reach after a zoom.
(() => {
  if (!Data.scenarios.length) return;
  const rowHeight = 26;
  // If the names need more rows than this, the band has only bars.
  const maxRows = 12;
  const hint = "Select a scenario to zoom to it. A dashed one did not happen.";

  const container = d3.select("#scenario-band").attr("hidden", null);
  const track = container.select(".track");
  const caption = container.select(".caption");
  const outcome = s => `${s.name}, at ${s.start.toFixed(1)} s, ${s.outcome}.`;
  const buttons = track.selectAll(null).data(Data.scenarios).join("button")
    .attr("type", "button").classed("missed", s => !s.happened)
    .attr("aria-label", s => `${outcome(s)} ${s.purpose}`.trim())
    .on("click", (_, s) => select(s))
    .on("pointerenter focus", (_, s) => explain(s))
    .on("pointerleave blur", () => explain(selected));
  const bars = buttons.append("i");
  const names = buttons.append("span").text(s => s.name);
  let selected = null;
  let selectedView = null;
  let drawnWidth = 0;

  function explain(s) {
    caption.text(null);
    if (s) caption.append("b").text(outcome(s) + " ");
    caption.append("span").text(s ? s.purpose : hint);
  }

  function mark(s) {
    selected = s;
    buttons.attr("aria-current", other => other === s ? "true" : null);
    explain(s);
  }

  function select(s) {
    const margin = Math.max((s.end - s.start) * 0.1, 0.2);
    Charts.zoom(s.start - margin, s.end + margin);
    selectedView = Charts.view();
    mark(s);
  }

  // A name is usually wider than its bar, so each button takes the first row that has room.
  function layout(x, width, nameWidths) {
    const ends = [];
    return Data.scenarios.map((s, i) => {
      const bar = Math.max(3, x(s.end) - x(s.start));
      const size = Math.min(width, Math.max(bar, nameWidths[i]));
      const left = Math.min(x(s.start), width - size);
      const free = nameWidths[i] ? ends.findIndex(end => end <= left) : 0;
      const row = free < 0 ? ends.length : free;
      ends[row] = left + size + 4;
      return { left, size, row, bar, indent: x(s.start) - left };
    });
  }

  // Percentages keep the band aligned with the strip when a printed page scales both.
  function draw(width) {
    const x = d3.scaleLinear(Charts.wholeRun, [Charts.left(), width - Charts.right()]).clamp(true);
    names.attr("hidden", null);
    let places = layout(x, width, names.nodes().map(name => name.offsetWidth + 2));
    if (places.some(p => p.row >= maxRows)) {
      names.attr("hidden", "");
      places = layout(x, width, places.map(() => 0));
    }
    const percent = (part, whole) => 100 * part / whole + "%";
    track.style("height", (d3.max(places, p => p.row) + 1) * rowHeight + "px");
    buttons.style("left", (_, i) => percent(places[i].left, width))
      .style("width", (_, i) => percent(places[i].size, width))
      .style("top", (_, i) => places[i].row * rowHeight + "px");
    bars.style("left", (_, i) => percent(places[i].indent, places[i].size))
      .style("width", (_, i) => percent(places[i].bar, places[i].size));
  }

  Charts.listen({
    zoomed(view, width) {
      if (width !== drawnWidth) draw(width);
      drawnWidth = width;
      if (selected && view !== selectedView) mark(null);
    }
  });
  explain(null);

  d3.selectAll("button[data-attempt]").on("click", event => {
    const index = Number(event.currentTarget.dataset.attempt);
    select(Data.scenarios[index]);
    buttons.nodes()[index].focus({ preventScroll: true });
    document.getElementById("the-test").scrollIntoView();
  });
})();
