// Draws the messages around the counterexample: a column for each client, node and service, and an
// arrow for each message. Time runs downwards, a row for each event.
const Messages = (() => {
  const rowHeight = 36;
  const left = 74; // The times stand there.
  const right = 16;
  const top = 26;

  const rank = name => name.startsWith("process ") ? 0 : Data.nodes.includes(name) ? 1 : 2;
  const columns = messages => [...new Set(messages.flatMap(m => [m.from, m.to]))].sort((a, b) =>
    rank(a) - rank(b) || a.localeCompare(b, "en", { numeric: true }));

  // The messages, and the beginnings and ends of the faults meanwhile, in the order of time.
  function events(messages) {
    const [first, last] = [messages[0].sent, messages[messages.length - 1].sent];
    const faults = Data.faults.filter(f => f.end >= first && f.start <= last).flatMap(fault => [
      { at: Math.max(first, fault.start), text: `${fault.kind}: ${fault.description}`
        + (fault.start < first ? `, since ${fault.start.toFixed(3)} s` : ""), fault },
      { at: fault.end, text: `end of ${fault.kind}`, fault }
    ]);
    return [...faults.filter(({ at }) => at <= last),
      ...messages.map(message => ({ at: message.sent, message }))].sort((a, b) => a.at - b.at);
  }

  function draw() {
    const container = document.getElementById("messages");
    const found = Data.counterexample && Data.counterexample.messages;
    if (!container || !found || !found.length) return;
    const messages = found.map(m => ({ ...m, sent: m.sent / 1e6, arrived: m.arrived / 1e6 }));
    const names = columns(messages);
    const rows = events(messages);
    const gap = Math.max(52,
      (container.clientWidth - left - right) / Math.max(1, names.length - 0.5));
    const width = Math.max(container.clientWidth, left + right + gap * (names.length - 0.5));
    const height = top + rowHeight * (rows.length + 0.5);
    container.replaceChildren();
    const svg = Svg.add(container, "svg", { width, height, viewBox: `0 0 ${width} ${height}`,
      role: "img", "aria-label": "The table below has the same messages." });
    const x = name => left + gap * (names.indexOf(name) + 0.25);
    const y = row => top + rowHeight * (row + 0.75);
    lanes(svg, names, rows, x, y, height, gap);
    const texts = Svg.add(svg, "g");
    rows.forEach((row, i) => {
      Svg.add(texts, "text", { x: 0, y: y(i) + 4 }, row.at.toFixed(3) + " s");
      if (row.message) arrow(svg, texts, row.message, x, y(i), arrival(row.message, rows, y), width);
      else said(texts, "fault " + row.fault.colour, row.text, left, y(i) + 4, width);
    });
    svg.append(texts);
  }

  // A message that others overtook, or that was sent after it, arrives further down.
  function arrival(message, rows, y) {
    const next = rows.findIndex(row => row.at > message.arrived);
    const own = rows.findIndex(row => row.message === message);
    return y(Math.max(own, (next < 0 ? rows.length : next) - 1));
  }

  // A column is thick while its node is down.
  function lanes(svg, names, rows, x, y, height, gap) {
    const place = time => {
      const next = rows.findIndex(row => row.at >= time);
      return next < 0 ? height : next === 0 ? top : y(next);
    };
    for (const name of names) {
      Svg.add(svg, "text", { class: "name", x: x(name), y: 14, "text-anchor": "middle" },
        gap < 80 ? name.replace("process ", "p") : name);
      Svg.add(svg, "line", { class: "lane", x1: x(name), x2: x(name), y1: top, y2: height });
      for (const down of Data.down.filter(d => d.node === name)) {
        const [from, to] = [place(down.start), place(down.end)];
        if (to > from) {
          Svg.add(svg, "line",
            { class: "lane gone " + down.colour, x1: x(name), x2: x(name), y1: from, y2: to });
        }
      }
    }
  }

  function arrow(svg, texts, message, x, y1, y2, width) {
    const [x1, x2] = [x(message.from), x(message.to)];
    const way = x1 === x2 ? 0 : Math.sign(x2 - x1);
    const lost = message.lost !== "";
    const end = lost ? x1 + (x2 - x1) * 0.6 : x2;
    const bottom = lost ? y1 : y2;
    Svg.add(svg, "path", { class: "way" + (lost ? " lost" : ""),
      d: way ? `M${x1},${y1}L${end - way * 3},${bottom}` : `M${x1},${y1}h22v10h-16` });
    if (lost) {
      Svg.add(svg, "path", { class: "cross", d: `M${end - 5},${y1 - 5}l10,10m0,-10l-10,10` });
    } else {
      const tip = way ? `M${end},${bottom}l${-8 * way},-4v8z` : `M${x1},${y1 + 10}l8,-4v8z`;
      Svg.add(svg, "path", { class: "head", d: tip });
    }
    const often = message.times > 1 ? `${message.times} times: ` : "";
    const fate = lost ? `lost, ${message.lost}: ` : "";
    said(texts, "said" + (lost ? " lost" : ""), often + fate + message.text,
      Math.min(x1, x2) + 6, y1 - 6, width);
  }

  // Writes a text that begins at x, or further to the left if there is too little room.
  function said(parent, className, text, x, y, width) {
    const element = Svg.add(parent, "text", { class: className + " halo", y }, text);
    Svg.add(element, "title", {}, text);
    const room = width - left - 4;
    const label = element.firstChild;
    for (let n = Math.min(text.length, 200); element.getComputedTextLength() > room; n -= 4) {
      label.data = text.slice(0, n) + "…";
    }
    Svg.set(element, { x: Math.max(left, Math.min(x, width - 4 - element.getComputedTextLength())) });
  }

  return { draw };
})();
