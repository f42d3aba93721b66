// Draws transactions that depend on each other in a cycle: a row for each, in the order of the
// cycle, with an arrow to the next one. Below its bar stands why that one must come later.
const Cycle = (() => {
  const margin = 26; // The arrows run at both sides.
  const lineHeight = 18;
  const barHeight = 16;

  // Writes a text in as many lines as it needs. Returns the y of the last one.
  function paragraph(svg, className, text, y, width) {
    const element = Svg.add(svg, "text", { class: className + " halo" });
    let line = null;
    for (const word of text.split(" ")) {
      const before = line && line.textContent;
      if (line) {
        line.textContent = before + " " + word;
        if (line.getComputedTextLength() <= width) continue;
        line.textContent = before;
      }
      y += lineHeight;
      line = Svg.add(element, "tspan", { x: margin, y }, word);
    }
    return y;
  }

  const letter = i => String.fromCharCode(65 + i);

  function draw(svg, { operations, arrows }, x, width) {
    const room = width - 2 * margin;
    let y = 0;
    const rows = arrows.map(({ from, to, reason }) => {
      const o = operations[from];
      const node = o.node ? `, ${o.node}` : "";
      y = paragraph(svg, "transaction", `${letter(from)}: ${o.text}`, y, room);
      const outcome = ["", ", failed", ", indeterminate"][o.outcome];
      y = paragraph(svg, "by", `${o.client}${node}${outcome}`, y, room) + 8;
      const left = x(o.start);
      const right = o.end === null ? width - margin : Math.max(left + 3, x(o.end));
      const bar = Svg.add(svg, "g", { class: "operation " + Format.classes[o.outcome] });
      Svg.add(bar, "rect", { x: left, width: right - left, y, height: barHeight, rx: 3 });
      const row = { left, right, middle: y + barHeight / 2 };
      y = paragraph(svg, "reason", `${letter(from)} before ${letter(to)}: ${reason}`,
        y + barHeight + 2, room) + 12;
      return row;
    });
    // Down at the left side to the next row, and up at the right side from the last to the first.
    rows.slice(1).forEach((row, i) =>
      arrow(svg, rows[i].left, rows[i].middle + 4, 8, row.left, row.middle - 4));
    const last = rows[rows.length - 1];
    arrow(svg, last.right, last.middle, width - 8, rows[0].right, rows[0].middle);
    return y;
  }

  function arrow(svg, x1, y1, side, x2, y2) {
    const inward = side < x2 ? 1 : -1;
    Svg.add(svg, "path",
      { class: "arrow", d: `M${x1},${y1}H${side}V${y2}H${x2 - 6 * inward}` });
    Svg.add(svg, "path",
      { class: "arrowhead", d: `M${x2},${y2}l${-9 * inward},-4.500v9z` });
  }

  return { draw, margin };
})();
