// @ts-check
// Lists the tests of a store: sorts and filters them, tells what is new, and compares two.

/**
 * @typedef {{faults: Record<string, number>, seconds: number, length: string, ok: number,
 *   share: number, available: string}} Figures
 * @typedef {{directory: string, page: string, workload: string, database: string, pace: string,
 *   start: string, verdict: string, nodes: number, seed: string, figures: Figures | null,
 *   sentence: string}} Test
 * @typedef {{title: string, text: (test: Test) => string, order?: (test: Test) => number,
 *   minor?: boolean}} Column
 */
const Store = (() => {
  const DAY = 86400e3;

  /** @param {string} id */
  const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
  /** @type {Test[]} */
  const tests = JSON.parse(element("data").textContent || "[]");
  const words = /** @type {HTMLInputElement} */ (element("words"));
  const verdict = /** @type {HTMLSelectElement} */ (element("verdict"));
  const recent = /** @type {HTMLInputElement} */ (element("recent"));
  const head = /** @type {HTMLElement} */ (document.querySelector(".tests thead tr"));
  const body = /** @type {HTMLElement} */ (document.querySelector(".tests tbody"));

  /**
   * A column of numbers, which a test without a workload lacks.
   * @param {string} title
   * @param {(figures: Figures) => string} text
   * @param {(figures: Figures) => number} order
   * @returns {Column}
   */
  const figure = (title, text, order) => ({
    title,
    text: test => test.figures ? text(test.figures) : "–",
    order: test => test.figures ? order(test.figures) : -1
  });

  /** @type {Column[]} */
  const columns = [
    { title: "verdict", text: test => test.verdict },
    { title: "database", text: test => test.database },
    { title: "workload", text: test => test.workload, minor: true },
    figure("faults",
      it => Object.entries(it.faults).map(entry => entry.join(" ")).join(", ") || "none",
      it => Object.values(it.faults).reduce((sum, count) => sum + count, 0)),
    figure("length", it => it.length, it => it.seconds),
    { ...figure("ok", it => it.ok.toLocaleString("en"), it => it.ok), minor: true },
    { ...figure("available", it => it.available, it => it.share), minor: true },
    { title: "started", text: test => test.start.slice(0, 19).replace("T", " ") || test.directory,
      order: test => Date.parse(test.start) || 0 }
  ];
  /** These are compared and searched, but not listed. @type {Column[]} */
  const details = [
    { title: "pace", text: test => test.pace },
    { title: "nodes", text: test => test.nodes ? String(test.nodes) : "" },
    { title: "seed", text: test => test.seed },
    { title: "found", text: test => test.sentence }
  ];
  let sorted = columns[columns.length - 1];
  let descending = true;
  /** @type {Test[]} */
  let chosen = [];
  let now = Date.now();

  /**
   * @param {string} tag
   * @param {string} text
   * @param {string} [style]
   */
  function create(tag, text, style) {
    const made = document.createElement(tag);
    made.textContent = text;
    if (style) made.className = style;
    return made;
  }

  /** @param {Test} test */
  const isNew = test => Date.parse(test.start) > now - DAY;

  /** Tests whose verdict differs from the last one of the same kind before yesterday. */
  function changes() {
    /** @param {Test} test */
    const kind = test => `${test.workload} on ${test.database}`;
    const before = new Map(tests.filter(test => !isNew(test)).reverse().map(t => [kind(t), t]));
    const today = new Map(tests.filter(isNew).reverse().map(t => [kind(t), t]));
    return [...today].flatMap(([name, test]) => {
      const old = before.get(name);
      return old && old.verdict !== test.verdict
        ? [`${name} was ${old.verdict} and is ${test.verdict}`] : [];
    });
  }

  function news() {
    const fresh = tests.filter(isNew);
    const invalid = fresh.filter(test => test.verdict === "invalid").length;
    const counts = fresh.length === 0 ? "no tests"
      : `${fresh.length} ${fresh.length === 1 ? "test" : "tests"}, ${invalid} invalid`;
    return `Since yesterday: ${[counts, ...changes()].join("; ")}.`;
  }

  /** A word that is a verdict finds only that verdict: "invalid" contains "valid". */
  function matching() {
    const wanted = words.value.toLowerCase().split(/\s+/);
    const verdicts = [...verdict.options].map(option => option.value).filter(Boolean);
    return tests.filter(test => {
      const text = [...columns, ...details].map(it => it.text(test)).join(" ").toLowerCase();
      return wanted.every(it => verdicts.includes(it) ? it === test.verdict : text.includes(it))
        && (!verdict.value || test.verdict === verdict.value) && (!recent.checked || isNew(test));
    });
  }

  /**
   * @param {Test} a
   * @param {Test} b
   */
  function compare(a, b) {
    const { order, text } = sorted;
    return (order ? order(a) - order(b) : text(a).localeCompare(text(b)))
      * (descending ? -1 : 1);
  }

  /** @param {Test} test */
  function row(test) {
    const line = document.createElement("tr");
    const tick = document.createElement("input");
    tick.type = "checkbox";
    tick.autocomplete = "off";
    tick.setAttribute("aria-label", `compare ${test.directory}`);
    tick.addEventListener("change", () => {
      chosen = tick.checked ? [...chosen, test].slice(-2) : chosen.filter(t => t !== test);
      pair(); // The rows stay in place, and so does the focus.
      remember();
    });
    const first = document.createElement("td");
    first.append(tick);
    line.append(first);
    for (const column of columns) {
      const cell = create("td", column.text(test), column.minor ? "minor" : "");
      if (column === columns[0]) {
        cell.className = `sign ${test.verdict}`;
        cell.title = test.sentence;
      } else if (column.title === "started") {
        cell.textContent = "";
        cell.append(link(test, column.text(test)));
      }
      line.append(cell);
    }
    return line;
  }

  /**
   * @param {Test} test
   * @param {string} text
   */
  function link(test, text) {
    const made = /** @type {HTMLAnchorElement} */ (create("a", text));
    made.href = test.directory.split("/").map(encodeURIComponent).join("/") + "/" + test.page;
    return made;
  }

  /** @param {Column} column */
  function heading(column) {
    const cell = create("th", "", column.minor ? "minor" : "");
    const button = create("button", column.title);
    button.addEventListener("click", () => {
      descending = sorted === column ? !descending : Boolean(column.order);
      sorted = column;
      show();
    });
    cell.append(button);
    return cell;
  }

  function pair() {
    for (const [test, line] of rows) {
      line.getElementsByTagName("input")[0].checked = chosen.includes(test);
    }
    const place = element("pair");
    place.hidden = chosen.length < 2;
    if (place.hidden) return;
    const table = document.createElement("table");
    for (const { title, text } of [...columns, ...details]) {
      const [a, b] = chosen.map(text);
      const line = create("tr", "", a === b ? "" : "other");
      line.append(create("th", title), create("td", a), create("td", b));
      table.append(line);
    }
    const pages = document.createElement("tr");
    pages.append(create("th", "report"), ...chosen.map(test => {
      const cell = document.createElement("td");
      cell.append(link(test, test.directory));
      return cell;
    }));
    table.append(pages);
    const card = create("div", "", "card");
    card.append(table);
    place.replaceChildren(card);
  }

  function show() {
    const found = matching().sort(compare);
    for (const [column, cell] of headings) {
      cell.ariaSort = column !== sorted ? null : descending ? "descending" : "ascending";
    }
    body.replaceChildren(...found.flatMap(test => rows.get(test) ?? []));
    element("shown").textContent = `${found.length} of ${tests.length} tests.`;
    element("news").textContent = news();
    pair();
    remember();
  }

  /** Keeps the choices in the browser's history, for Back and for a reload. */
  function remember() {
    history.replaceState({ words: words.value, verdict: verdict.value, recent: recent.checked,
      sorted: sorted.title, descending, chosen: chosen.map(test => test.directory) }, "");
  }

  /** @param {any} state as remember has stored it */
  function restore(state) {
    words.value = state.words;
    verdict.value = state.verdict;
    recent.checked = state.recent;
    sorted = columns.find(column => column.title === state.sorted) ?? sorted;
    descending = state.descending;
    chosen = [...state.chosen].flatMap(name => tests.filter(test => test.directory === name));
  }

  const headings = new Map(columns.map(column => [column, heading(column)]));
  const rows = new Map(tests.map(test => [test, row(test)]));
  head.append(...headings.values());
  [words, verdict, recent].forEach(input => input.addEventListener("input", show));
  if (history.state) restore(history.state);
  show();
  document.body.dataset.ready = "true";

  return {
    /** @param {number} time in milliseconds, for the page's idea of yesterday */
    showAt: time => {
      now = time;
      show();
    }
  };
})();
