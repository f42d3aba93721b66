// @ts-check
"use strict";
// Shows the states that the replicas were in, and tells them what to do. It knows no rule of Paxos.

/**
 * @typedef {{hash: string, text: string}} Block
 * @typedef {{id: number, role: string, leader: number, promised: string, accepted: string,
 *   tip: number, decided: number, blocks: Block[]}} PaxosNode
 * @typedef {{from: number, to: number, kind: string, ballot: string, detail: string}} Sent
 * @typedef {{story: string, rule: number, disagreement: number, nodes: PaxosNode[], cut: string[],
 *   underWay: Sent[]}} State
 * @typedef {{id: string, title: string, beginning: string, end: string, wrong: boolean,
 *   next: string}} Scene
 * @typedef {{allScenes(): string, plannedActions(scene: string): string,
 *   beginScene(scene: string): string, doAction(action: string): string}} Engine
 */

/** The compiled replicas: PaxosPage.java. */
const engine = /** @type {Engine} */ (/** @type {unknown} */ (globalThis));
const SIZE = 5;
const RUN_MILLIS = 1100;

/** @type {Scene[]} */
const scenes = JSON.parse(engine.allScenes());
let scene = scenes[0];

/** What was done since the scene began, and what the scene does next. @type {string[]} */
let actions = [];
/** The states before the first action, and after each that was done. @type {State[]} */
let states = [];
/** How many of the actions the shown state has behind it. */
let at = 0;
/** How many the replicas have behind them. */
let done = 0;
/** Where the scene ends; -1 after somebody has left it. */
let end = 0;
/** What is selected: "node 1", "link 1 2" or "message 1 2 0". */
let selected = "";
let running = 0;
/** How many letters were written; scenes write "a" and "b". */
let letters = 2;

/** @param {string} id */
const $ = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * An element with a class, and texts or elements in it.
 * @param {string} tag
 * @param {string} [className]
 * @param {(Node | string)[]} content
 */
function make(tag, className = "", ...content) {
  const element = document.createElement(tag);
  element.className = className;
  element.append(...content);
  return element;
}

/**
 * An element of a drawing.
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} content
 */
function draw(tag, attributes, ...content) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(value));
  }
  element.append(...content);
  return element;
}

/**
 * @param {string} text
 * @param {() => void} onclick
 */
function button(text, onclick) {
  const element = /** @type {HTMLButtonElement} */ (make("button", "", text));
  element.type = "button";
  element.onclick = onclick;
  return element;
}

/** The colour of a ballot is that of its node. @param {string} ballot */
const colour = ballot => `--of: var(--of-${ballot.split(".")[1] ?? 0})`;

// The replicas can only go forward. To go back, the page shows a state from before.

/** Begins a scene, or the first one if there is none of that name. @param {string} id */
function openScene(id) {
  pause();
  scene = scenes.find(each => each.id === id) ?? scenes[0];
  actions = JSON.parse(engine.plannedActions(scene.id));
  end = actions.length;
  states = [JSON.parse(engine.beginScene(scene.id))];
  at = done = 0;
  letters = 2;
  selected = "";
  render();
  $("scenes").querySelector("[aria-pressed=true]")?.scrollIntoView({ block: "nearest" });
}

/** @param {number} step */
function go(step) {
  while (states.length <= step) {
    if (done !== states.length - 1) {
      rewind();
    }
    states.push(JSON.parse(engine.doAction(actions[done++])));
  }
  const before = step === at + 1 ? states[at] : undefined;
  at = step;
  render();
  if (before && !actions[at - 1].startsWith("lose")) {
    animate(messageOf(before, actions[at - 1]));
  }
}

/** Takes the replicas to the last known state, by the same actions. */
function rewind() {
  engine.beginScene(scene.id);
  for (done = 0; done < states.length - 1; done++) {
    engine.doAction(actions[done]);
  }
}

/** Does something that the scene did not plan. What was planned or undone is gone. @param {string} action */
function act(action) {
  if (at < actions.length) {
    end = -1;
    actions.length = at;
    states.length = at + 1;
  }
  actions.push(action);
  go(at + 1);
}

function next() {
  if (at < actions.length) {
    go(at + 1);
  } else {
    act("next");
  }
}

function back() {
  pause();
  if (at > 0) {
    go(at - 1);
  }
}

function pause() {
  clearInterval(running);
  running = 0;
  $("run").textContent = "Run";
}

/** Goes on until the scene is over and no message is under way. */
function run() {
  if (running) {
    pause();
    return;
  }
  next();
  running = window.setInterval(() => {
    if (at === actions.length && states[at].underWay.length === 0) {
      pause();
    } else {
      next();
    }
  }, RUN_MILLIS);
  $("run").textContent = "Pause";
}

/** The message that an action delivers or loses. @param {State} state @param {string} action */
function messageOf(state, action) {
  const [verb, from, to, index] = action.split(" ");
  if (verb === "next") {
    return state.underWay[0];
  }
  return verb === "deliver" || verb === "lose" || verb === "message"
    ? state.underWay.filter(sent => sent.from === +from && sent.to === +to)[+index]
    : undefined;
}

/** The node of which the sentence tells; 0 for none. */
function actor() {
  const action = at > 0 ? actions[at - 1] : "cut";
  const [verb, node] = action.split(" ");
  const message = at > 0 ? messageOf(states[at - 1], action) : undefined;
  if (verb === "next" || verb === "deliver") {
    return message ? message.to : states[at].underWay[0]?.from ?? 0;
  }
  return ["halt", "wake", "campaign", "write"].includes(verb) ? +node : 0;
}

/** What comes next, in a few words. @param {State} state */
function upcoming(state) {
  const action = actions[at] ?? "next";
  const message = messageOf(state, action);
  if (message) {
    return `Next: ${message.kind} from ${message.from} to ${message.to}`;
  }
  const [verb, node, ...rest] = action.split(" ");
  /** @type {Record<string, string>} */
  const words = {
    next: "time passes",
    cut: "links fail",
    mend: "links work again",
    halt: `node ${node} halts`,
    wake: `node ${node} comes back`,
    campaign: `node ${node} wants to lead`,
    write: `somebody writes “${rest.join(" ")}”`,
  };
  return "Next: " + words[verb];
}

function render() {
  const state = states[at];
  const focused = document.activeElement;
  const key = focused?.getAttribute("data-key");
  const inSelected = $("selected").contains(focused);
  document.body.classList.toggle("wrong", scene.wrong);
  for (const each of $("scenes").querySelectorAll("button")) {
    each.setAttribute("aria-pressed", String(each.dataset.scene === scene.id));
  }
  const planned = end < 0 ? "" : ` of ${end}`;
  $("count").replaceChildren(
    ...scene.wrong ? [make("b", "", "Wrong on purpose"), " · "] : [],
    at === 0 ? `${scene.title}: ${end < 0 ? "the beginning" : end + " steps"}`
      : `${scene.title}: step ${at}${at <= end ? planned : ""}`);
  $("story").textContent = state.story;
  $("alarm").hidden = state.disagreement === 0;
  $("alarm").textContent = `Two different blocks are decided at height ${state.disagreement}. `
    + "That must never happen.";
  $("end").hidden = at !== end;
  const follows = scenes.find(each => each.id === scene.next) ?? scene;
  $("end").replaceChildren(scene.end + " ",
    button(`Go on with “${follows.title}”`, () => openScene(follows.id)));
  renderRule(state.rule);
  /** @type {HTMLButtonElement} */ ($("back")).disabled = at === 0;
  $("upcoming").textContent = upcoming(state);
  renderNodes(state);
  renderNetwork(state);
  renderSelected(state);
  // What had the focus may be drawn anew, or gone.
  if (key || inSelected) {
    const same = key ? document.querySelector(`[data-key="${key}"]`)
      : $("selected").querySelector("input, button");
    /** @type {HTMLElement} */ (same ?? $("next")).focus({ preventScroll: true });
  }
}

/** @param {State} state */
function renderNodes(state) {
  const columns = window.innerWidth < 480 ? 3 : window.innerWidth < 1000 ? 5 : 6;
  const top = Math.max(columns, ...state.nodes.map(node => node.tip));
  $("nodes").getElementsByTagName("tbody")[0].replaceChildren(...state.nodes.map(node => {
    const number = make("span", "number", String(node.id));
    number.style.cssText = `--of: var(--of-${node.id})`;
    const ballots = [node.promised, node.accepted].map(ballot => {
      const cell = make("td", "ballot", ballot || "–");
      cell.style.cssText = colour(ballot);
      return cell;
    });
    const chain = make("div", "chain");
    for (let height = top - columns + 1; height <= top; height++) {
      chain.append(drawnBlock(state, node, height));
    }
    const classes = `${node.role}${node.id === actor() ? " actor" : ""}`;
    return make("tr", classes,
      make("td", "", number, make("span", "role", node.role)), ...ballots, make("td", "", chain));
  }));
}

/** @param {State} state @param {PaxosNode} node @param {number} height */
function drawnBlock(state, node, height) {
  const block = node.blocks[height - node.tip + node.blocks.length - 1];
  if (!block) {
    return make("span", "block none");
  }
  const decided = height <= node.decided;
  const differs = decided && height === state.disagreement;
  const element = make("span", `block${decided ? " decided" : ""}${differs ? " differs" : ""}`,
    block.text || make("i", "", "empty"), make("small", "", block.hash.slice(0, 5)));
  element.style.cssText = colour(node.accepted);
  element.title = `Block ${height}, ${decided ? "decided" : "accepted"}: `
    + `${block.text || "empty"}, hash ${block.hash}`;
  return element;
}

/** Of the drawing, in pixels. */
function size() {
  const width = Math.min(500, Math.max(300, $("network").clientWidth || 460));
  return { width, radius: width * 0.385 };
}

/** Where a node stands. @param {number} node */
function place(node) {
  const { width, radius } = size();
  const angle = (node - 1) * 2 * Math.PI / SIZE - Math.PI / 2;
  return { x: width / 2 + radius * Math.cos(angle), y: radius + 46 + radius * Math.sin(angle) };
}

/** @param {State} state */
function renderNetwork(state) {
  const { width, radius } = size();
  const height = radius * 1.81 + 98;
  const links = [];
  for (let a = 1; a <= SIZE; a++) {
    for (let b = a + 1; b <= SIZE; b++) {
      const [from, to] = [place(a), place(b)];
      const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
      const cut = state.cut.includes(`${a}-${b}`);
      links.push(selectable(`link ${a} ${b}`, `Link ${a} to ${b}${cut ? ", cut" : ""}`,
        `link${cut ? " cut" : ""}`, draw("line", ends), draw("line", { ...ends, class: "reach" })));
    }
  }
  const nodes = state.nodes.map(node => {
    const { x, y } = place(node.id);
    const kind = node.role.endsWith("leader") ? " leads" : " " + node.role;
    const group = selectable(`node ${node.id}`, `Node ${node.id}, ${node.role}`, "node" + kind,
      draw("circle", { cx: x, cy: y, r: 22 }), draw("circle", { cx: x, cy: y, r: 28, class: "halo" }),
      draw("text", { x, y: y + 7, class: "digit" }, String(node.id)),
      draw("text", { x, y: y + (node.id === 1 ? -33 : 42) }, node.role === "follower" ? "" : node.role));
    group.setAttribute("style", colour(node.promised));
    return group;
  });
  const coming = messageOf(state, actions[at] ?? "next");
  /** @type {Record<string, number>} */
  const counts = {};
  const messages = state.underWay.map(sent => {
    const index = counts[`${sent.from} ${sent.to}`] ??= 0;
    counts[`${sent.from} ${sent.to}`]++;
    return drawnMessage(sent, index, sent === coming);
  });
  const ways = state.underWay.map(sent => {
    const [from, to] = [place(sent.from), messagePlace(sent, 0)];
    return draw("line", { class: "way", x1: from.x + to.x - to.onLink.x,
      y1: from.y + to.y - to.onLink.y, x2: to.x, y2: to.y, style: colour(sent.ballot) });
  });
  $("network").replaceChildren(draw("svg",
    { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": "Five nodes and their links" },
    ...links, ...ways, ...nodes, ...messages.reverse()));
}

/**
 * A message stands near its receiver, and those after it behind it. The two directions of a link
 * are side by side.
 * @param {Sent} sent
 * @param {number} index
 */
function messagePlace(sent, index) {
  const [from, to] = [place(sent.from), place(sent.to)];
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const left = length * 0.34 + index * (22 + 40 * Math.abs(dx));
  const onLink = { x: to.x - dx * left, y: to.y - dy * left };
  return { x: onLink.x - dy * 9, y: onLink.y + dx * 9, onLink };
}

/** @param {Sent} sent */
function pill(sent) {
  const width = 14 + sent.kind.length * 5.9;
  return [
    draw("rect", { x: -width / 2 - 3, y: -13, width: width + 6, height: 26, rx: 13, class: "halo" }),
    draw("rect", { x: -width / 2, y: -10, width, height: 20, rx: 10, class: "pill" }),
    draw("text", { y: 4 }, sent.kind),
  ];
}

/** @param {Sent} sent @param {number} index @param {boolean} isNext */
function drawnMessage(sent, index, isNext) {
  const { x, y } = messagePlace(sent, index);
  const group = selectable(`message ${sent.from} ${sent.to} ${index}`,
    `${sent.kind} from ${sent.from} to ${sent.to}`, "message" + (isNext ? " upcoming" : ""),
    ...pill(sent));
  group.setAttribute("transform", `translate(${x} ${y})`);
  group.setAttribute("style", colour(sent.ballot));
  return group;
}

/** Shows where a message went that has just arrived. @param {Sent | undefined} sent */
function animate(sent) {
  if (!sent || matchMedia("(prefers-reduced-motion: reduce)").matches) {
    return;
  }
  const [start, goal] = [messagePlace(sent, 0), place(sent.to)];
  const ghost = draw("g", { class: "message", style: colour(sent.ballot), "aria-hidden": "true" },
    ...pill(sent));
  $("network").firstElementChild?.append(ghost);
  ghost.animate([
    { transform: `translate(${start.x}px, ${start.y}px)`, opacity: 1 },
    { transform: `translate(${goal.x}px, ${goal.y}px)`, opacity: 0.2 },
  ], { duration: 420, easing: "ease-in" }).onfinish = () => ghost.remove();
}

/**
 * A part of the drawing that one can select.
 * @param {string} key
 * @param {string} label
 * @param {string} className
 * @param {Node[]} content
 */
function selectable(key, label, className, ...content) {
  const group = draw("g", { class: className + (key === selected ? " picked" : ""), role: "button",
    tabindex: 0, "aria-label": label, "aria-pressed": String(key === selected), "data-key": key },
  ...content);
  group.addEventListener("click", () => select(key));
  group.addEventListener("keydown", event => {
    if (["Enter", " "].includes(/** @type {KeyboardEvent} */ (event).key)) {
      event.preventDefault();
      select(key);
    }
  });
  return group;
}

/** @param {string} key */
function select(key) {
  pause();
  selected = selected === key ? "" : key;
  render();
}

/** What can be done with the selected thing. @param {State} state */
function renderSelected(state) {
  const [kind, a, b] = selected.split(" ");
  const message = messageOf(state, selected);
  const box = $("selected");
  if (kind === "node") {
    const node = state.nodes[+a - 1];
    const title = make("p", "", make("b", "", "Node " + a), `, ${node.role}`);
    if (node.role === "halted") {
      box.replaceChildren(title, button("Wake it", () => act("wake " + a)));
    } else {
      box.replaceChildren(title, ...writing(node), button("Halt it", () => act("halt " + a)),
        button("Let it try to lead", () => act("campaign " + a)));
    }
  } else if (kind === "link") {
    const cut = state.cut.includes(`${a}-${b}`);
    box.replaceChildren(
      make("p", "", make("b", "", `The link between ${a} and ${b}`), cut ? " is cut." : " works."),
      button(cut ? "Mend it" : "Cut it", () => act(`${cut ? "mend" : "cut"} ${a} ${b}`)));
  } else if (message) {
    const which = selected.replace("message ", "");
    box.replaceChildren(
      make("p", "", make("b", "", `From ${a} to ${b}: `), make("code", "", message.detail)),
      button("Deliver it now", () => act("deliver " + which)),
      button("Lose it", () => act("lose " + which)));
  } else {
    const leader = state.nodes.filter(node => node.role === "leader").pop();
    box.replaceChildren(...leader ? [make("p", "", `Node ${leader.id} leads: `), ...writing(leader)]
      : [], make("p", "", "Select a node, a link or a message to do something with it."));
  }
}

/** A field and a button to write at a node. @param {PaxosNode} node */
function writing(node) {
  const field = document.createElement("input");
  field.value = "abcdefghijklmnopqrstuvwxyz"[letters % 26];
  field.maxLength = 12;
  field.setAttribute("aria-label", "What to write");
  const write = () => {
    letters++;
    act(`write ${node.id} ${field.value.trim() || "?"}`);
  };
  field.onkeydown = event => {
    event.stopPropagation();
    if (event.key === "Enter") {
      write();
    }
  };
  return [field, button("Write", write)];
}

// The rules are those of PROTOCOL.md, with its few signs of Markdown.

/** @type {Record<string, {title: string, text: string}>} */
const rules = {};
for (const part of ($("protocol").textContent ?? "").split(/^## /m)) {
  const [, number, title, text] = part.match(/^(\d+)\. (.*)\n([^]*)/) ?? [];
  if (number) {
    rules[number] = { title, text };
  }
}

/** @param {string} text */
function formatted(text) {
  return text.trim().split(/\n\n/).map(part => part.startsWith("- ")
    ? make("ul", "", ...part.slice(2).split(/\n- /).map(item => make("li", "", ...inline(item))))
    : make("p", "", ...inline(part)));
}

/** @param {string} text @returns {(Node | string)[]} */
function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*)/).map(part =>
    part.startsWith("`") ? make("code", "", part.slice(1, -1))
      : part.startsWith("**") ? make("b", "", part.slice(2, -2))
        : part.startsWith("*") ? make("i", "", part.slice(1, -1)) : part);
}

/** @param {number} number */
function renderRule(number) {
  const rule = rules[number];
  $("rule").hidden = !rule;
  if (rule) {
    $("rule").getElementsByTagName("summary")[0].textContent = `Rule ${number}: ${rule.title}`;
    $("rule").getElementsByTagName("div")[0].replaceChildren(...formatted(rule.text));
  }
}

window.addEventListener("error", event => {
  document.body.dataset.error = event.message;
  $("broken").hidden = false;
  $("broken").textContent = "The page has a fault, please report it: " + event.message;
});
window.addEventListener("resize", render);
window.addEventListener("hashchange", () => openScene(location.hash.slice(1)));
document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLInputElement) {
    return;
  }
  if (event.key === "ArrowRight") {
    pause();
    next();
  } else if (event.key === "ArrowLeft") {
    back();
  } else if (event.key === "r") {
    run();
  } else if (/^[1-5]$/.test(event.key)) {
    select("node " + event.key);
  }
});
$("back").onclick = back;
$("next").onclick = () => {
  pause();
  next();
};
$("run").onclick = run;
$("scenes").append(...scenes.map(each => {
  const element = button(each.title, () => openScene(each.id));
  element.dataset.scene = each.id;
  element.classList.toggle("wrong", each.wrong);
  return element;
}));
$("rules").append(...Object.entries(rules).flatMap(([number, { title, text }]) =>
  [make("h3", "", `${number}. ${title}`), ...formatted(text)]));
openScene(location.hash.slice(1));
document.body.dataset.ready = "true";
