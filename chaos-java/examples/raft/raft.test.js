// Tests raft.js in virtual time: node raft.test.js
"use strict";
const assert = require("assert");
const { test } = require("node:test");
const { Raft } = require("./raft");

const NAMES = ["n1", "n2", "n3"];

/** Three nodes whose messages take 1 ms, unless `route` returns other delays or none. */
class Cluster {
  now = 0;
  nodes = {};
  logs = { n1: [], n2: [], n3: [] };
  inFlight = [];
  route = () => [1];

  constructor(settings, seed = 1) {
    let state = seed * 7919;
    Math.random = () => (state = (state * 48271) % 2147483647) / 2147483647;
    this.settings = { members: NAMES, electionMs: 300, ...settings };
    for (const name of NAMES) this.start(name);
  }

  start(name) {
    const disk = {
      load: () => this.logs[name],
      append: (records) => this.logs[name].push(...records),
      sync: () => {},
      replace: (records) => (this.logs[name] = records),
    };
    const send = (to, message) => {
      for (const delay of this.route(message, to)) {
        this.inFlight.push({ at: this.now + delay, to, message });
      }
    };
    const host = { now: () => this.now, log: () => {}, send, disk };
    this.nodes[name] = new Raft({ ...this.settings, name }, host);
  }

  run(millis) {
    for (const end = this.now + millis; this.now < end; ) {
      this.now++;
      const due = this.inFlight.filter(({ at }) => at <= this.now);
      this.inFlight = this.inFlight.filter(({ at }) => at > this.now);
      for (const { to, message } of due) this.nodes[to].receive(message);
      for (const node of Object.values(this.nodes)) {
        node.tick();
        node.flush();
      }
    }
  }

  /** Drops the messages on these links, such as "n1-n2", and heals all others. */
  cut(...links) {
    this.route = ({ from }, to) => (links.includes([from, to].sort().join("-")) ? [] : [1]);
  }

  campaign(name) {
    this.nodes[name].campaign();
    this.run(10);
  }

  /** Returns the answer of a read, or of a write if there is a value, or nothing after 10 ms. */
  ask(name, value) {
    let answer;
    this.nodes[name].request({ key: "k", value }, (status, body) => (answer = body || status));
    this.run(10);
    return answer;
  }
}

/** Each scenario returns a read that must not be "old", because "new" was acknowledged. */
const SCENARIOS = {
  "append-truncates"(cluster) {
    cluster.campaign("n1");
    cluster.cut("n1-n3", "n2-n3");
    cluster.nodes.n1.request({ key: "k", value: "old" }, () => {});
    cluster.run(1);
    const straggler = cluster.inFlight.pop().message;
    cluster.run(200);
    assert.equal(cluster.ask("n1", "new"), 200);
    cluster.cut("n1-n2", "n1-n3");
    cluster.nodes.n2.receive(straggler);
    cluster.campaign("n2");
    return cluster.ask("n3");
  },

  "old-term-vote"(cluster) {
    cluster.campaign("n1");
    assert.equal(cluster.ask("n1", "old"), 200);
    cluster.cut("n1-n3");
    cluster.nodes.n3.campaign();
    cluster.run(2);
    const vote = cluster.inFlight.find(({ message }) => message.type === "vote").message;
    cluster.inFlight = [];
    cluster.cut("n1-n3", "n2-n3");
    cluster.campaign("n2");
    assert.equal(cluster.ask("n2", "new"), 200);
    cluster.campaign("n3");
    cluster.campaign("n3");
    cluster.cut("n1-n2", "n1-n3");
    cluster.nodes.n3.receive(vote);
    cluster.run(10);
    return cluster.ask("n3");
  },

  "vote-during-lease"(cluster) {
    cluster.run(1000);
    const leader = cluster.nodes.n1.leader;
    const follower = NAMES.find((name) => name !== leader);
    assert.equal(cluster.ask(leader, "old"), 200);
    cluster.cut([leader, follower].sort().join("-"));
    for (let i = 0; i < 1000 && cluster.nodes[follower].role !== "leader"; i++) cluster.run(1);
    assert.ok([follower, leader].some((name) => cluster.ask(name, "new") === 200));
    return cluster.ask(leader);
  },
};

for (const [bug, scenario] of Object.entries(SCENARIOS)) {
  test(`${bug} causes a stale read, and the correct store does not`, () => {
    assert.equal(scenario(new Cluster({ bug })), "old");
    const lease = bug === "vote-during-lease";
    assert.notEqual(scenario(new Cluster({ bug: "none", lease })), "old");
  });
}

/**
 * Each key has one writer, which writes growing numbers. A read must return neither a rejected
 * write, nor less than what had been acknowledged or read before it began. A write with an unknown
 * outcome may take effect at any time, so its writer moves on to a new key.
 */
function checkRandomRun(settings, seed) {
  const cluster = new Cluster(settings, seed);
  const below = (limit) => Math.floor(Math.random() * limit);
  const newKey = (name) => ({ name, floor: 0, isBusy: false });
  const keys = ["a", "b", "c", "d"].map(newKey);
  const rejected = new Set();
  const seen = new Set();
  let cuts = [];
  const delay = () => 1 + below(below(30) === 0 ? 2000 : 5);
  cluster.route = ({ from }, to) => {
    if (cuts.includes(from + to) || cuts.includes(to + from)) return [];
    return below(10) === 0 ? [delay(), delay()] : [delay()];
  };
  for (let value = 1; value <= 6000; value++) {
    if (below(150) === 0) cuts = ["n1n2", "n1n3", "n2n3"].filter(() => below(3) === 0);
    if (below(400) === 0) cluster.start(NAMES[below(3)]);
    const node = cluster.nodes[NAMES[below(3)]];
    const slot = below(keys.length);
    if (keys[slot].isBusy && below(10) === 0) keys[slot] = newKey(`k${value}`);
    const key = keys[slot];
    const { floor } = key;
    if (!key.isBusy && value % 1000 < 600 && below(2) === 0) {
      key.isBusy = true;
      node.request({ key: key.name, value: String(value) }, (status) => {
        key.isBusy = status === 504;
        if (status === 200) key.floor = Math.max(key.floor, value);
        if (status === 503) rejected.add(value);
      });
    } else {
      node.request({ key: key.name }, (status, body) => {
        if (status !== 200 && status !== 404) return;
        assert.ok(Number(body) >= floor, `seed ${seed}: read "${body}" after ${floor}`);
        key.floor = Math.max(key.floor, Number(body));
        seen.add(Number(body));
      });
    }
    cluster.run(4);
  }
  assert.ok(seen.size > 20, `seed ${seed}: only ${seen.size} values were read`);
  assert.deepEqual([...seen].filter((value) => rejected.has(value)), [], `seed ${seed}`);
}

for (const lease of [false, true]) {
  test(`${lease ? "lease" : "quorum"} reads survive late and duplicated messages`, () => {
    for (let seed = 1; seed <= 8; seed++) checkRandomRun({ bug: "none", lease }, seed);
  });
}
