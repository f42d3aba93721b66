// All charts share one time axis, one crosshair and one zoom.
const Charts = (() => {
  const charts = [];
  const listeners = [];
  const wholeRun = [0, Data.end];
  const minSpan = Math.max(Data.end / 5000, 0.002);
  const container = document.getElementById("charts");
  const x = d3.scaleLinear(wholeRun, [0, 1]);
  let view = [...wholeRun];
  let width = 0;
  let selection = null;

  const narrow = () => width < 560;
  const left = () => narrow() ? 56 : 66;
  const right = () => narrow() ? 12 : 40;

  // A chart has draw(), which draws it into a group, and read(), its values at a time as a text.
  function add(chart) {
    const figure = d3.select(container).append("figure").attr("class", "chart")
      .attr("id", "chart-" + chart.id);
    const caption = figure.append("figcaption");
    caption.append("h3").text(chart.title);
    if (chart.note) caption.append("span").attr("class", "note").text(chart.note);
    chart.output = caption.append("output").attr("aria-live", "off");
    chart.svg = figure.append("svg").attr("role", "img")
      .attr("aria-label", chart.label);
    charts.push(chart);
    listen(chart);
  }

  function redraw() {
    width = container.clientWidth - 2;
    const range = [left(), width - right()];
    x.domain(view).range(range);
    for (const chart of charts) {
      const height = chart.height(width);
      const bottom = height - 22;
      chart.svg.selectAll("*").remove();
      chart.svg.attr("width", width).attr("height", height).attr("viewBox", [0, 0, width, height]);
      Bands.hatches(chart.svg);
      chart.svg.append("clipPath").attr("id", "clip-" + chart.id).append("rect")
        .attr("x", range[0]).attr("width", Math.max(0, range[1] - range[0]))
        .attr("y", 0).attr("height", height);
      const size = { range, top: Bands.top, bottom, width, height };
      const background = chart.svg.append("g");
      Axes.time(background, x, range, Bands.top, bottom);
      if (chart.id !== "nodes") Bands.draw(background, x, range, bottom);
      chart.draw(chart.svg.append("g"), x, size, `url(#clip-${chart.id})`);
      Axes.phases(chart.svg.append("g"), x, size, !chart.hasLanes);
      chart.selection = chart.svg.append("rect").attr("class", "zoom-area").attr("y", 0)
        .attr("height", bottom);
      chart.crosshair = chart.svg.append("line").attr("class", "crosshair")
        .attr("y1", 4).attr("y2", bottom).attr("visibility", "hidden");
      chart.size = size;
    }
    hideTime();
    listeners.forEach(l => l.zoomed && l.zoomed(view, width));
  }

  let scheduled = false;
  function redrawSoon() {
    if (scheduled) return;
    scheduled = true;
    requestAnimationFrame(() => { scheduled = false; redraw(); });
  }

  function zoom(from, to) {
    const span = Math.min(Math.max(to - from, minSpan), wholeRun[1]);
    const start = Math.min(Math.max(from, 0), wholeRun[1] - span);
    view = [start, start + span];
    redrawSoon();
  }

  function showTime(t) {
    for (const chart of charts) {
      chart.crosshair.attr("visibility", null).attr("x1", x(t)).attr("x2", x(t));
      chart.output.attr("class", "active").text(chart.read(t));
    }
    listeners.forEach(l => l.pointed && l.pointed(t));
  }

  function hideTime() {
    for (const chart of charts) {
      chart.crosshair.attr("visibility", "hidden");
      chart.svg.select(".ring").attr("visibility", "hidden");
      chart.output.attr("class", null).text(chart.summary ? chart.summary(view) : "");
    }
    listeners.forEach(l => l.pointed && l.pointed(null));
    Tooltip.hide();
  }

  const clamp = px => Math.max(x.range()[0], Math.min(x.range()[1], px));

  function listen(chart) {
    const svg = chart.svg;
    svg.on("pointermove", event => {
      const [px, py] = d3.pointer(event);
      showTime(x.invert(clamp(px)));
      if (selection) drag(clamp(px));
      else if (chart.hover) chart.hover(event, px, py);
    });
    svg.on("pointerdown", event => {
      // A finger scrolls the page and moves the crosshair. It can zoom on the overview.
      if (event.pointerType !== "mouse" || event.button !== 0) return;
      svg.node().setPointerCapture(event.pointerId);
      selection = { start: clamp(d3.pointer(event)[0]), end: null };
      Tooltip.hide();
    });
    svg.on("pointerup", () => finish(true));
    svg.on("pointercancel", () => { finish(false); hideTime(); });
    svg.on("pointerleave", () => { if (!selection) hideTime(); });
    svg.on("dblclick", () => zoom(...wholeRun));
  }

  function drag(px) {
    selection.end = px;
    for (const chart of charts) {
      chart.selection.attr("x", Math.min(selection.start, px))
        .attr("width", Math.abs(px - selection.start));
    }
  }

  function finish(zooms) {
    const finished = selection;
    selection = null;
    if (!finished) return;
    charts.forEach(c => c.selection.attr("width", 0));
    if (zooms && finished.end !== null && Math.abs(finished.end - finished.start) > 4) {
      zoom(...[x.invert(finished.start), x.invert(finished.end)].sort(d3.ascending));
    }
  }

  return {
    add, redraw, zoom, redrawSoon, narrow, left, right,
    reset: () => zoom(...wholeRun),
    view: () => view,
    wholeRun,
    listen: listener => listeners.push(listener)
  };
})();
