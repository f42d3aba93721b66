// @ts-check
// Draws the incident timeline, with a column for each node. Times are in microseconds.

/**
 * @typedef {{role: string, nodes: string[], time: number, last: number, text: string,
 *   count: number, series: number, isPlaced: number}} TimelineRow
 * @typedef {{sentence: string, at: number, revealed: number, from: number, to: number,
 *   keySeries: number[]}} Incident
 */
const Incidents = (() => {
  const MAX_ROWS = 1500;
  const FLOOD_LINES = 100;
  const LONG_CHARS = 80;
  // The first view keeps this many pixels of what followed the failure in sight.
  const AFTERMATH_PIXELS = 40;

  /** @param {string} name */
  const element = name =>
    /** @type {HTMLInputElement} */ (document.getElementById("incident-" + name));
  if (!element("data")) return { times: [] };

  /**
   * @type {{nodes: string[], incidents: Incident[], unbounded: number,
   *   events: [string, string[], number, number, string, number, number, number][]}}
   */
  const data = JSON.parse(element("data").textContent || "");
  const events = data.events.map(([role, named, time, last, text, count, series, isPlaced]) => {
    const nodes = named.length ? named : data.nodes;
    return { role, nodes, time, last, text, count, series, isPlaced };
  });
  /** @type {Set<number>} */
  const unfolded = new Set();
  let index = 0;
  // 0 shows the key rows, and 1 all rows of the incident. Each further step doubles the margin.
  let level = 0;

  /** @param {number} micros */
  const seconds = micros => (micros / 1e6).toFixed(3);

  /**
   * The two times of an unplaced row are only bounds.
   * @param {TimelineRow} row
   */
  const bounds = row => (row.time > -data.unbounded ? `, after ${seconds(row.time)} s` : "")
    + (row.last < data.unbounded ? `, before ${seconds(row.last)} s` : "");

  /** @param {TimelineRow[]} all */
  function folded(all) {
    /** @type {Map<number | TimelineRow, TimelineRow>} */
    const rows = new Map();
    for (const event of all) {
      const key = unfolded.has(event.series) ? event : event.series;
      const row = rows.get(key);
      rows.set(key, row ? { ...row, last: event.last, count: row.count + event.count } : event);
    }
    return [...rows.values()];
  }

  /**
   * @param {HTMLElement} parent
   * @param {string} tag
   */
  function add(parent, tag, text = "") {
    const child = parent.appendChild(document.createElement(tag));
    child.textContent = text;
    return child;
  }

  /** @param {TimelineRow} row */
  function drawRow(row) {
    const line = add(element("rows"), "div");
    line.className = "event is-" + row.role;
    line.dataset.time = String(row.time);
    if (row.role === "log" && row.text.length > LONG_CHARS) {
      line.classList.add("is-long");
      line.title = row.text;
    }
    line.classList.toggle("is-unplaced", !row.isPlaced);
    add(line, "time", row.isPlaced ? seconds(row.time) : "?");
    const columns = data.nodes.filter(node => row.nodes.includes(node));
    for (const node of columns) {
      const cell = add(line, "div");
      cell.style.setProperty("--column", String(data.nodes.indexOf(node) + 2));
      cell.dataset.nodes = columns.join(" ");
      if (row.count > 1) {
        const count = add(cell, "button",
          row.count.toLocaleString("en") + (row.isPlaced ? `× until ${seconds(row.last)}` : "×"));
        count.className = row.count >= FLOOD_LINES ? "flood" : "";
        count.title = "Show or fold these similar lines";
        count.onclick = () => {
          if (!unfolded.delete(row.series)) unfolded.add(row.series);
          draw();
        };
      }
      if (!row.isPlaced) add(cell, "i", `unplaced${bounds(row)}: `);
      cell.append(row.text);
    }
  }

  /**
   * @param {TimelineRow[]} rows
   * @param {boolean} isFirstView
   */
  function drawRows(rows, isFirstView) {
    const box = element("rows");
    const scrolled = box.scrollTop;
    box.replaceChildren();
    box.classList.toggle("is-first-view", isFirstView);
    box.style.setProperty("--nodes", String(data.nodes.length));
    const head = add(box, "div");
    head.className = "event is-head";
    add(head, "time", "seconds");
    data.nodes.forEach(node => add(head, "div", node));
    rows.forEach(drawRow);
    box.scrollTop = scrolled;
  }

  /**
   * The name of a node also finds the rows in its column.
   * @param {TimelineRow} row
   * @param {string} query in lower case
   */
  const matches = (row, query) =>
    row.text.toLowerCase().includes(query) || row.nodes.some(node => node.toLowerCase() === query);

  function draw() {
    const incident = data.incidents[index];
    const query = element("search").value.trim().toLowerCase();
    const margin = level < 2 ? 0 : 2 ** level * 1e6;
    const [from, to] = [incident.from - margin, incident.to + margin];
    const chosen = events.filter(event =>
      query ? matches(event, query) : event.last >= from && event.time <= to);
    const all = folded(chosen);
    let rows = query || level ? all : all.filter(row => incident.keySeries.includes(row.series));
    if (!query && rows.length === all.length) level = Math.max(level, 1);
    const before = rows.filter(row => row.isPlaced && row.time < incident.at).length;
    const first = Math.max(0, Math.min(before - MAX_ROWS / 2, rows.length - MAX_ROWS));
    rows = rows.slice(first, first + MAX_ROWS);

    drawRows(rows, !query && !level);
    element("title").textContent = `Incident ${index + 1} of ${data.incidents.length}`;
    element("sentence").textContent = incident.sentence;
    element("extent").textContent = `${rows.length} of ${all.length} rows `
      + (query ? "that match" : `from ${seconds(from)} to ${seconds(to)} s`);
    element("previous").disabled = index === 0;
    element("next").disabled = index === data.incidents.length - 1;
    element("widen").disabled = query !== "" || (level > 0 && chosen.length === events.length);
  }

  /** @param {number} number */
  function open(number) {
    index = number;
    level = 0;
    unfolded.clear();
    element("search").value = "";
    draw();
    scrollToFailure();
  }

  function scrollToFailure() {
    const box = element("rows");
    const proof = /** @type {HTMLElement[]} */ ([...box.querySelectorAll(".is-proof")]);
    const row = proof.find(it => Number(it.dataset.time) >= data.incidents[index].revealed);
    box.scrollTop =
      row ? row.offsetTop + row.offsetHeight + AFTERMATH_PIXELS - box.clientHeight : 0;
  }

  element("previous").onclick = () => open(index - 1);
  element("next").onclick = () => open(index + 1);
  element("reset").onclick = () => open(index);
  element("search").oninput = draw;
  element("widen").onclick = () => {
    level++;
    draw();
  };
  open(0);
  return { times: data.incidents.map(incident => incident.at / 1e6) };
})();
