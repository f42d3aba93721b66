// A strip with the whole test, always visible. The selected part is what the charts show.
const Overview = (() => {
  const container = d3.select("#overview");
  const bar = container.append("div").attr("class", "bar");
  const label = bar.append("div").attr("class", "now");
  const button = (text, description, action) => bar.append("button").attr("type", "button")
    .attr("class", "tool").attr("aria-label", description).text(text).on("click", action);
  button("−", "Zoom out", () => scale(2));
  button("+", "Zoom in", () => scale(0.5));
  const reset = button("whole test", "Show the whole test", () => Charts.reset());
  const svg = container.append("svg").attr("tabindex", 0).attr("role", "slider")
    .attr("aria-label", "Part of the test that the charts show. Arrow keys move it, plus and minus "
      + "zoom, zero shows the whole test.")
    .attr("aria-valuemin", 0).attr("aria-valuemax", Data.end);
  const height = Bands.top + 40;
  const brush = d3.brushX().on("brush", brushed).on("end", ended);
  let x = null;
  let brushGroup = null;

  function scale(factor) {
    const [from, to] = Charts.view();
    const middle = (from + to) / 2;
    const half = (to - from) / 2 * factor;
    Charts.zoom(middle - half, middle + half);
  }

  function pan(share) {
    const [from, to] = Charts.view();
    Charts.zoom(from + (to - from) * share, to + (to - from) * share);
  }

  svg.on("keydown", event => {
    const keys = {
      ArrowLeft: () => pan(-0.2), ArrowRight: () => pan(0.2), "+": () => scale(0.5),
      "=": () => scale(0.5), "-": () => scale(2), "0": Charts.reset, Escape: Charts.reset
    };
    if (!keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  });

  function draw(width) {
    const range = [Charts.left(), width - Charts.right()];
    x = d3.scaleLinear(Charts.wholeRun, range);
    svg.selectAll("*").remove();
    svg.attr("width", width).attr("height", height).attr("viewBox", [0, 0, width, height]);
    const bottom = height - 20;
    const most = d3.max(Data.perSecond[0]) || 1;
    const area = d3.area().curve(d3.curveStepAfter).y0(bottom)
      .x(d => x(d[0])).y1(d => bottom - 24 * d[1] / most);
    const steps = Data.windows.map((w, i) => [w.start, Data.perSecond[0][i]]);
    steps.push([Data.end, steps[steps.length - 1][1]]);
    Axes.time(svg.append("g"), x, range, Bands.top, bottom);
    svg.append("path").attr("class", "silhouette").attr("d", area(steps));
    Bands.draw(svg.append("g"), x, range, bottom);
    markIncidents(bottom);
    brush.extent([[range[0], 2], [range[1], bottom]]);
    brushGroup = svg.append("g").call(brush);
  }

  function markIncidents(bottom) {
    svg.selectAll(null).data(Incidents.times).join("text").attr("class", "wrong-mark halo")
      .attr("x", x).attr("y", bottom - 4).attr("text-anchor", "middle").text("✕")
      .append("title").text((_, i) => `Incident ${i + 1}`);
  }

  function brushed(event) {
    if (event.sourceEvent && event.selection) Charts.zoom(...event.selection.map(x.invert));
  }

  function ended(event) {
    if (event.sourceEvent && !event.selection) Charts.reset();
  }

  function description(t) {
    const [from, to] = Charts.view();
    if (t === null && to - from >= Data.end) {
      return `Drag across ${Charts.narrow() ? "" : "a chart or "}the strip to zoom in.`;
    }
    if (t === null) {
      return `Showing ${Format.time(from, to - from)} to ${Format.time(to, to - from)}.`;
    }
    const faults = Bands.activeAt(t).map(f => `${Bands.title(f)} ${f.description}`);
    return [Format.time(t, to - from), ...faults].join(" · ");
  }

  let drawnWidth = 0;
  Charts.listen({
    zoomed([from, to], width) {
      if (width !== drawnWidth) draw(width);
      drawnWidth = width;
      const all = to - from >= Data.end;
      reset.property("disabled", all);
      svg.attr("aria-valuenow", from.toFixed(3))
        .attr("aria-valuetext",
          `${Format.time(from, to - from)} to ${Format.time(to, to - from)}`);
      brushGroup.call(brush.move, all ? null : [x(from), x(to)]);
      label.text(description(null));
    },
    pointed: t => label.text(description(t))
  });
})();
