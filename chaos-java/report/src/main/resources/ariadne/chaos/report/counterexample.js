// Draws the counterexample: a lane for each process, a bar for each operation, and an arrow between
// the operations that contradict each other.
const Counterexample = (() => {
  const byStart = operations => [...operations].sort((a, b) => a.start - b.start);

  // The data in seconds.
  function read(raw) {
    return raw && {
      ...raw,
      operations: raw.operations.map(o => ({
        ...o,
        start: o.invoke / 1e6,
        end: o.return < 0 ? null : o.return / 1e6
      }))
    };
  }

  // The order must be visible even if one gap lasts a millisecond and the next a minute. If lengths
  // differ that much, each gap between two events gets a minimum width, and the rest is
  // divided by the square roots of the lengths.
  function timeScale(operations, range) {
    const events = operations.flatMap(o => o.end === null ? [o.start] : [o.start, o.end]);
    const times = [...new Set(events)].sort((a, b) => a - b);
    const lengths = times.slice(1).map((t, i) => t - times[i]);
    const uneven = Math.max(...lengths) > 12 * Math.min(...lengths);
    const weights = lengths.map(l => uneven ? Math.sqrt(l) : l);
    const room = range[1] - range[0];
    const minWidth = uneven ? Math.min(30, room / 2 / lengths.length) : 0;
    const rest = (room - minWidth * lengths.length) / (weights.reduce((a, b) => a + b, 0) || 1);
    const places = [range[0]];
    weights.forEach((w, i) => places.push(places[i] + minWidth + w * rest));
    return { times, uneven, x: t => interpolate(times, places, t), range };
  }

  // The place of a time between two events, or beyond the first or last two.
  function interpolate(times, places, t) {
    const exact = times.indexOf(t);
    if (exact >= 0 || times.length < 2) return places[Math.max(0, exact)];
    const next = times.findIndex(u => u > t);
    const i = Math.max(1, next < 0 ? times.length - 1 : next);
    const share = (t - times[i - 1]) / (times[i] - times[i - 1]);
    return places[i - 1] + share * (places[i] - places[i - 1]);
  }

  function draw() {
    const found = Data.counterexample;
    const container = document.getElementById("counterexample");
    if (!container || !found || !found.operations.length) return;
    const width = container.clientWidth;
    const open = found.operations.some(o => o.end === null);
    container.replaceChildren();
    const svg = Svg.add(container, "svg",
      { width, role: "img", "aria-label": description(found.operations) });
    const scale = found.isCycle
      ? drawCycle(svg, found, width, open)
      : drawLanes(svg, found, width, open);
    document.getElementById("counterexample-scale").textContent = caption(found, scale);
  }

  function caption({ untimed }, { uneven }) {
    if (untimed) return "The history has no times, so the drawing shows only the order.";
    return uneven
      ? "The time axis is not to scale, so that the order is visible. Its labels give the times."
      : "The time axis is to scale.";
  }

  // Behind the operations stand the faults of that time, if this is the page of a test.
  function drawLanes(drawing, found, width, open) {
    const narrow = width < 560;
    const rowHeight = narrow ? 66 : 58;
    const left = 20 + 8 * Math.max(...found.operations.map(o => o.client.length));
    const scale = timeScale(found.operations, [narrow ? 4 : left, width - (open ? 60 : 14)]);
    const { times, x, range } = scale;
    const rows = lanes(found, x, width, narrow);
    const y = o => rows.findIndex(row => row.includes(o)) * rowHeight + 34;
    const during = Data.faults.some(f => f.end >= times[0] && f.start <= times[times.length - 1]);
    const top = during ? Bands.top : 0;
    const bottom = rows.length * rowHeight + 16;
    size(drawing, width, top + bottom + 30);
    if (during) Bands.draw(d3.select(drawing), x, range, top + bottom);
    const svg = Svg.add(drawing, "g", { transform: `translate(0,${top})` });
    eventLines(svg, scale, bottom, width);
    if (!narrow) {
      rows.forEach(row => Svg.add(svg, "text", { class: "client", x: 0, y: y(row[0]) + 5 },
        row[0].client));
    }
    arrows(svg, found, x, y, width);
    bars(svg, found, scale, y, width, narrow);
    return scale;
  }

  function drawCycle(svg, found, width, open) {
    const scale =
      timeScale(found.operations, [Cycle.margin, width - Cycle.margin - (open ? 30 : 0)]);
    const background = Svg.add(svg, "g");
    const bottom = Cycle.draw(svg, found, scale.x, width);
    eventLines(background, scale, bottom, width);
    size(svg, width, bottom + 24);
    return scale;
  }

  const size = (svg, width, height) =>
    Svg.set(svg, { height, viewBox: `0 0 ${width} ${height}` });

  // A lane for each process, or for each operation if texts of one process would overlap. An arrow
  // within a lane leaves no room for its label.
  function lanes(found, x, width, narrow) {
    const operations = byStart(found.operations);
    const processes = [...new Set(operations.map(o => o.process))]
      .map(process => operations.filter(o => o.process === process));
    const length = o => (o.text.length + o.node.length + (o.outcome ? 22 : 14)) * 7.5;
    const left = o => Math.min(x(o.start), width - length(o));
    const process = i => found.operations[i].process;
    const crowded = found.arrows.some(({ from, to }) => process(from) === process(to))
      || processes.some(own =>
        own.slice(1).some((b, i) => left(b) - left(own[i]) < length(own[i])));
    return narrow || crowded ? operations.map(o => [o]) : processes;
  }

  // The text of a final read already names its client.
  const clientPrefix = o => o.text.startsWith(o.client) ? "" : `${o.client}: `;

  const description = operations => byStart(operations)
    .map(o => `${clientPrefix(o)}${o.text}, ${Format.outcomes[o.outcome]}`).join("; ");

  function eventLines(parent, { times, x }, bottom, width) {
    for (const t of times) {
      Svg.add(parent, "line", { class: "event-line", x1: x(t), x2: x(t), y1: 8, y2: bottom });
    }
    if (Data.counterexample.untimed) return;
    let free = -Infinity;
    times.forEach((t, i) => {
      const text = i === 0 ? t.toFixed(3) + " s" : "+" + Format.latency((t - times[0]) * 1000);
      const half = text.length * 3.5;
      const middle = i === 0 ? x(t) + half - 2 : Math.min(x(t), width - half);
      if (middle - half < free) return;
      free = middle + half + 8;
      Svg.add(parent, "text", { x: middle, y: bottom + 16, "text-anchor": "middle" }, text);
    });
  }

  function bars(svg, found, { x, range }, y, width, narrow) {
    const fromAbove = i => found.arrows.some(({ from, to }) =>
      to === i && y(found.operations[from]) < y(found.operations[i]));
    found.operations.forEach((o, i) => {
      const wrong = i === found.wrong;
      const end = o.end === null ? width + 6 : x(o.end);
      const g = Svg.add(svg, "g",
        { class: `operation ${Format.classes[o.outcome]}${wrong ? " wrong" : ""}` });
      Svg.add(g, "rect", { x: x(o.start), width: Math.max(3, end - x(o.start)), y: y(o) - 6,
        height: 16, rx: 3 });
      // Below the bar if an arrow from above would cross the text.
      const text = Svg.add(g, "text", { class: "halo", y: y(o) + (fromAbove(i) ? 25 : -13) });
      const mark = (wrong ? "✕ " : "") + ["", "failed: ", "indeterminate: "][o.outcome];
      const label = Svg.add(text, "tspan");
      if (o.node) Svg.add(text, "tspan", { class: "by" }, `, by ${o.node}`);
      const prefix = (narrow ? clientPrefix(o) : "") + mark;
      const minX = narrow ? 0 : range[0];
      const room = fit(text, label, prefix, o.text, width - 4 - minX);
      Svg.set(text, { x: Math.max(minX, Math.min(x(o.start), width - room - 4)) });
      Svg.add(g, "title", {}, `${o.text}, ${Format.outcomes[o.outcome]}`);
    });
  }

  // Shortens long values until the line fits. The table has the whole values.
  function fit(line, label, prefix, text, maxWidth) {
    label.textContent = prefix + text;
    for (let n = 40; n >= 6 && line.getComputedTextLength() > maxWidth; n--) {
      label.textContent =
        prefix + text.replace(/\S+/g, w => w.length > n ? w.slice(0, n - 1) + "…" : w);
    }
    for (let n = text.length; n > 0 && line.getComputedTextLength() > maxWidth; n--) {
      label.textContent = prefix + text.slice(0, n) + "…";
    }
    return line.getComputedTextLength();
  }

  // The x at which the arrow crosses a height: its label is there, between the lanes.
  function arrowX(x1, y1, x2, y2, bend, py) {
    if (y1 === y2) return (x1 + x2) / 2;
    const share = (py - y1) / (y2 - y1);
    let t = 0;
    while (t < 1 && t * t * (3 - 2 * t) < share) t += 0.01;
    const rest = 1 - t;
    return rest ** 3 * x1 + 3 * rest * rest * t * (x1 + bend) + 3 * rest * t * t * (x2 - bend)
      + t ** 3 * x2;
  }

  function arrows(svg, found, x, y, width) {
    for (const { from, to } of found.arrows) {
      const a = found.operations[from];
      const b = found.operations[to];
      if (a.end === null) continue;
      const [x1, y1, x2, y2] = [x(a.end), y(a) + 2, x(b.start) - 2, y(b) + 2];
      const bend = Math.max(14, Math.abs(x2 - x1) / 2);
      Svg.add(svg, "path", { class: "arrow",
        d: `M${x1},${y1}C${x1 + bend},${y1} ${x2 - bend},${y2} ${x2 - 6},${y2}` });
      Svg.add(svg, "path", { class: "arrowhead", d: `M${x2},${y2}l-9,-4.500v9z` });
      const text = found.untimed ? "later" : Format.latency((b.start - a.end) * 1000) + " later";
      const half = text.length * 3.5 + 7;
      const py = y2 < y1 ? y2 + 22 : y2 - 22; // The label of that bar is on its other side.
      const middle = arrowX(x1, y1, x2, y2, bend, py);
      const px = Math.max(half, Math.min(width - half, middle));
      const pill = Svg.add(svg, "g", { transform: `translate(${px},${py})` });
      Svg.add(pill, "rect",
        { class: "pill", x: -half, width: 2 * half, y: -9, height: 18, rx: 9 });
      Svg.add(pill, "text", { class: "pill-text", "text-anchor": "middle", y: 4 }, text);
    }
  }

  return { read, draw };
})();
