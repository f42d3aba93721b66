// @ts-check
// Raft for a key-value store, without I/O of its own. Any node accepts any request: it forwards
// writes to the leader, and serves reads at the leader's read index. Unless it is given one of
// BUGS, it is correct even if messages are lost, reordered or duplicated.
"use strict";

const BUGS = [
  "ack-before-fsync", // The log is synced only every 100 ms.
  "ack-by-index", // A write is acknowledged although another entry has replaced it.
  "append-truncates", // A late append discards the entries that follow it, without a conflict.
  "old-term-commit", // Entries of older terms are committed by counting replicas.
  "old-term-vote", // A candidate counts a late vote from one of its earlier campaigns.
  "read-without-quorum", // A leader serves reads without confirming that it still leads.
  "snapshot-drops-suffix", // A late snapshot discards the entries that follow it.
  "vote-by-length", // Voters compare the lengths of logs, and ignore their last terms.
  "vote-during-lease", // The leader serves reads under a lease, but its followers still vote.
  "vote-not-saved", // A restarted node forgets its vote.
];
const REQUEST_TIMEOUT_MS = 2000;
const LAZY_SYNC_MS = 100;
const LEASE_SHARE = 0.6; // Of the election timeout. Clocks may run 25 % fast or slow.
const MAX_BATCH = 8;
const SNAPSHOT_INTERVAL = 300;
const ENTRIES_KEPT = 100;

/**
 * @typedef {{key: string, value?: string, old?: string}} Operation A read, write or cas.
 * @typedef {{term: number, op?: Operation}} Entry
 * @typedef {{index: number, term: number, pairs: [string, string][]}} Snapshot
 * @typedef {{snapshot: Snapshot} | {index: number, entry: Entry}
 *   | {term: number, vote: string | null}} LogRecord
 * @typedef {{term: number, round: number, next: number, leaseEnd: number}} Echo Identifies what an
 *   ack answers.
 * @typedef {{type: "ask", last: number, lastTerm: number}} Ask
 * @typedef {{type: "vote", granted: boolean}} Vote
 * @typedef {{type: "append", echo: Echo, prev: number, prevTerm: number, entries: Entry[],
 *   commit: number}} Append
 * @typedef {{type: "install", echo: Echo, snapshot: Snapshot}} Install
 * @typedef {{type: "ack", echo: Echo, match?: number, hint?: number}} Ack
 * @typedef {{type: "forward", id: number, op: Operation}} Forward
 * @typedef {{type: "result", id: number, status: number}} Result
 * @typedef {{type: "grant", id: number, index: number}} Grant
 * @typedef {Ask | Vote | Append | Install | Ack | Forward | Result | Grant} Payload
 * @typedef {{from: string, term: number}} Header
 * @typedef {(status: number, body: string) => void} Respond
 * @typedef {{from: string, id: number, index: number, round: number}} Read
 * @typedef {{next: number, match: number, round: number, leaseEnd: number, resendAt: number,
 *   beatAt: number}} Peer
 *
 * @typedef {object} Host
 * @property {() => number} now Monotonic milliseconds.
 * @property {(text: string) => void} log
 * @property {(to: string, message: Header & Payload) => void} send May lose the message.
 * @property {{load(): LogRecord[], append(records: LogRecord[]): void, sync(): void,
 *   replace(records: LogRecord[]): void}} disk
 */

class Raft {
  term = 0;
  /** @type {string | null} */
  vote = null;
  /** @type {"follower" | "candidate" | "leader"} */
  role = "follower";
  /** @type {string | null} */
  leader = null;
  /** @type {Set<string>} */
  votes = new Set();
  electionAt = 0;
  /** When a leader was last heard, or this node started and so forgot that time. */
  heardAt = 0;

  /** @type {Snapshot} */
  snapshot = { index: 0, term: 0, pairs: [] };
  /** The entry before the first one of the log. */
  base = { index: 0, term: 0 };
  /** @type {Entry[]} */
  log = [];
  /** @type {Map<string, string>} */
  values = new Map();
  commit = 0;
  applied = 0;

  /** @type {Record<string, Peer>} */
  progress = {};
  firstOwnIndex = 0;
  /** Counts the rounds of heartbeats that confirm reads. */
  round = 0;
  /** @type {Read[]} */
  reads = [];
  /** @type {Map<number, {from: string, id: number, term: number}>} By log index. */
  writes = new Map();
  /** The last term in which this process led, and the ids of the writes that it got in it. */
  led = { term: 0, ids: new Set() };
  /** @type {Map<number, {op: Operation, respond: Respond, since: number, readIndex: number}>} */
  requests = new Map();
  nextId = Math.floor(Math.random() * 2 ** 48);

  /** @type {LogRecord[]} */
  unwritten = [];
  /** @type {(() => void)[]} */
  outbox = [];
  needsSync = false;
  syncAt = 0;

  /**
   * @param {{name: string, members: string[], electionMs: number, lease: boolean,
   *   bug: string}} settings
   * @param {Host} host
   */
  constructor({ name, members, electionMs, lease, bug }, host) {
    this.name = name;
    this.peers = members.filter((member) => member !== name);
    this.quorum = Math.floor(members.length / 2) + 1;
    this.electionMs = electionMs;
    this.usesLease = lease || bug === "vote-during-lease";
    this.bug = bug;
    this.host = host;
    for (const record of host.disk.load()) {
      if ("snapshot" in record) {
        this.restore(record.snapshot);
      } else if ("entry" in record) {
        this.log.length = record.index - this.base.index - 1;
        this.log.push(record.entry);
      } else {
        this.term = record.term;
        this.vote = bug === "vote-not-saved" ? null : record.vote;
      }
    }
    this.heardAt = host.now();
    this.resetTimer();
  }

  // Storage

  get last() {
    return this.base.index + this.log.length;
  }

  /** @param {number} index */
  termAt(index) {
    return index === this.base.index ? this.base.term : this.log[index - this.base.index - 1]?.term;
  }

  /** Replaces the log from this index on. @param {number} index @param {Entry} entry */
  put(index, entry) {
    if (index <= this.last) this.host.log(`discards entries ${index} to ${this.last}`);
    this.log.length = index - this.base.index - 1;
    this.log.push(entry);
    this.unwritten.push({ index, entry });
  }

  /** @param {number} term @param {string | null} vote */
  saveVote(term, vote) {
    this.term = term;
    this.vote = vote;
    this.unwritten.push({ term, vote });
  }

  /** @param {Snapshot} snapshot */
  restore(snapshot) {
    this.snapshot = snapshot;
    this.base = { index: snapshot.index, term: snapshot.term };
    this.log = [];
    this.values = new Map(snapshot.pairs);
    this.commit = this.applied = snapshot.index;
    this.writes.clear();
  }

  compact() {
    const pairs = [...this.values];
    this.snapshot = { index: this.applied, term: this.termAt(this.applied), pairs };
    const index = this.applied - ENTRIES_KEPT;
    const term = this.termAt(index);
    this.log = this.log.slice(index - this.base.index);
    this.base = { index, term };
    this.rewrite();
  }

  rewrite() {
    const { snapshot, term, vote } = this;
    const entries = this.log
      .map((entry, i) => ({ index: this.base.index + 1 + i, entry }))
      .filter((record) => record.index > snapshot.index);
    this.host.disk.replace([{ snapshot }, { term, vote }, ...entries]);
    this.unwritten = [];
  }

  // Events

  /** Call this after each batch of events. Nothing leaves before its records are durable. */
  flush() {
    if (this.role === "leader") this.replicate();
    if (this.unwritten.length > 0) {
      this.host.disk.append(this.unwritten.splice(0));
      this.needsSync = true;
    }
    if (this.needsSync && this.host.now() >= this.syncAt) {
      if (this.bug === "ack-before-fsync") this.syncAt = this.host.now() + LAZY_SYNC_MS;
      this.host.disk.sync();
      this.needsSync = false;
    }
    for (const action of this.outbox.splice(0)) action();
  }

  tick() {
    const now = this.host.now();
    for (const [id, request] of this.requests) {
      if (now - request.since > REQUEST_TIMEOUT_MS) this.finish(id, 504);
    }
    if (this.role !== "leader" && now >= this.electionAt) this.campaign();
  }

  /** @param {string} to @param {Payload} payload */
  send(to, payload) {
    const message = { ...payload, from: this.name, term: this.term };
    if (to === this.name) this.receive(message);
    else this.outbox.push(() => this.host.send(to, message));
  }

  /** @param {Header & Payload} message @returns {void} */
  receive(message) {
    if (message.type === "ask" && this.protectsLease()) return;
    if (message.term > this.term) this.stepDown(message.term);
    switch (message.type) {
      case "ask":
        return this.onAsk(message);
      case "vote":
        return this.onVote(message);
      case "append":
        return this.onAppend(message);
      case "install":
        return this.onInstall(message);
      case "ack":
        return this.onAck(message);
      case "forward":
        return this.onForward(message);
      case "grant":
        return this.onGrant(message);
      case "result":
        return this.finish(message.id, message.status);
    }
  }

  // Elections

  resetTimer() {
    this.electionAt = this.host.now() + this.electionMs * (1 + Math.random());
  }

  /** A follower must not help to elect another leader while a lease may depend on its ack. */
  protectsLease() {
    if (!this.usesLease || this.bug === "vote-during-lease") return false;
    return this.host.now() < this.heardAt + this.electionMs;
  }

  campaign() {
    this.saveVote(this.term + 1, this.name);
    this.host.log(`campaigns in term ${this.term}`);
    this.role = "candidate";
    this.leader = null;
    this.votes = new Set([this.name]);
    this.resetTimer();
    for (const peer of this.peers) {
      this.send(peer, { type: "ask", last: this.last, lastTerm: this.termAt(this.last) });
    }
  }

  /** @param {number} term */
  stepDown(term) {
    if (this.role === "leader") {
      this.host.log(`steps down in term ${term}, having committed entry ${this.commit}`);
      this.resetTimer();
    }
    this.saveVote(term, null);
    this.role = "follower";
    this.leader = null;
    for (const { from, id } of this.reads.splice(0)) {
      this.send(from, { type: "result", id, status: 503 });
    }
  }

  /** @param {Header & Ask} message */
  onAsk({ from, term, last, lastTerm }) {
    const ownTerm = this.termAt(this.last);
    const byLength = lastTerm === ownTerm || this.bug === "vote-by-length";
    const isUpToDate = byLength ? last >= this.last : lastTerm > ownTerm;
    const granted = term === this.term && isUpToDate && (this.vote ?? from) === from;
    if (granted) {
      this.host.log(`votes for ${from} in term ${term}`);
      this.saveVote(term, from);
      this.resetTimer();
    }
    this.send(from, { type: "vote", granted });
  }

  /** @param {Header & Vote} message */
  onVote({ from, term, granted }) {
    if (this.role !== "candidate" || !granted) return;
    if (term !== this.term && this.bug !== "old-term-vote") return;
    if (this.votes.add(from).size < this.quorum) return;
    this.role = "leader";
    this.leader = this.name;
    this.firstOwnIndex = this.last + 1;
    this.led = { term: this.term, ids: new Set() };
    const next = this.last + 1;
    for (const peer of this.peers) {
      this.progress[peer] = { next, match: 0, round: 0, leaseEnd: 0, resendAt: 0, beatAt: 0 };
    }
    const log = `last entry ${this.last} of term ${this.termAt(this.last)}`;
    this.host.log(`leads in term ${term}: ${log}, committed ${this.commit}`);
    this.put(this.firstOwnIndex, { term: this.term });
  }

  // Replication

  replicate() {
    const now = this.host.now();
    const confirmsReads = this.reads.some((read) => read.round > this.round);
    if (confirmsReads) this.round++;
    const leaseEnd = Math.floor(now + LEASE_SHARE * this.electionMs);
    for (const [name, peer] of Object.entries(this.progress)) {
      const sendsData = peer.next <= this.last && now >= peer.resendAt;
      if (!sendsData && !confirmsReads && now < peer.beatAt) continue;
      peer.beatAt = now + this.electionMs / 6;
      if (sendsData) peer.resendAt = now + this.electionMs / 2;
      const echo = { term: this.term, round: this.round, next: peer.next, leaseEnd };
      if (sendsData && peer.next <= this.base.index) {
        this.send(name, { type: "install", echo, snapshot: this.snapshot });
        continue;
      }
      const prev = Math.max(peer.next - 1, this.base.index);
      const first = prev - this.base.index;
      const entries = sendsData ? this.log.slice(first, first + MAX_BATCH) : [];
      const prevTerm = this.termAt(prev);
      this.send(name, { type: "append", echo, prev, prevTerm, entries, commit: this.commit });
    }
  }

  /** Returns whether the sender is the current leader. @param {Header & {echo: Echo}} message */
  follow({ from, term, echo }) {
    if (term < this.term) {
      this.send(from, { type: "ack", echo });
      return false;
    }
    this.role = "follower";
    this.leader = from;
    this.heardAt = this.host.now();
    this.resetTimer();
    return true;
  }

  /** @param {Header & Append} message */
  onAppend(message) {
    if (!this.follow(message)) return;
    const { from, echo, prev } = message;
    if (prev >= this.base.index && this.termAt(prev) !== message.prevTerm) {
      const hint = prev > this.last ? this.last + 1 : Math.min(prev, this.commit + 1);
      this.send(from, { type: "ack", echo, hint });
      return;
    }
    let index = prev;
    for (const entry of message.entries) {
      index++;
      const isNew = this.termAt(index) !== entry.term || this.bug === "append-truncates";
      if (index > this.base.index && isNew) this.put(index, entry);
    }
    this.send(from, { type: "ack", echo, match: index });
    this.commitUpTo(Math.min(message.commit, index));
  }

  /** @param {Header & Install} message */
  onInstall(message) {
    if (!this.follow(message)) return;
    const { from, echo, snapshot } = message;
    const isNeeded = snapshot.index > this.commit && this.termAt(snapshot.index) !== snapshot.term;
    if (isNeeded || this.bug === "snapshot-drops-suffix") {
      this.host.log(`installs snapshot ${snapshot.index}`);
      this.restore(snapshot);
      this.rewrite();
    }
    this.send(from, { type: "ack", echo, match: snapshot.index });
    this.commitUpTo(snapshot.index);
  }

  /** @param {Header & Ack} message */
  onAck({ from, echo, match, hint = Infinity }) {
    if (this.role !== "leader" || echo.term !== this.term) return;
    const peer = this.progress[from];
    peer.round = Math.max(peer.round, echo.round);
    peer.leaseEnd = Math.max(peer.leaseEnd, echo.leaseEnd);
    if (match !== undefined) {
      peer.match = Math.max(peer.match, match);
      if (match >= peer.next) Object.assign(peer, { next: match + 1, resendAt: 0 });
      const index = this.reachedByQuorum("match");
      const isOwnTerm = this.termAt(index) === this.term;
      if (isOwnTerm || this.bug === "old-term-commit") this.commitUpTo(index);
    } else if (echo.next === peer.next && hint < peer.next) {
      Object.assign(peer, { next: hint, resendAt: 0 });
    }
    const round = this.reachedByQuorum("round");
    const confirmed = this.reads.filter((read) => read.round <= round);
    this.reads.splice(0, confirmed.length);
    for (const read of confirmed) this.grant(read);
  }

  /** The leader is the first member of the quorum. @param {"match" | "round" | "leaseEnd"} field */
  reachedByQuorum(field) {
    const reached = Object.values(this.progress).map((peer) => peer[field]);
    return reached.sort((a, b) => b - a)[this.quorum - 2];
  }

  /** @param {number} index */
  commitUpTo(index) {
    this.commit = Math.max(this.commit, index);
    while (this.applied < Math.min(this.commit, this.last)) {
      this.applyNext();
      if (this.applied - this.snapshot.index >= SNAPSHOT_INTERVAL) this.compact();
    }
    this.serveReads();
  }

  applyNext() {
    const { term, op } = this.log[this.applied++ - this.base.index];
    const matches = op?.old === undefined || op.old === (this.values.get(op.key) ?? "");
    if (op?.value !== undefined && matches) this.values.set(op.key, op.value);
    const write = this.writes.get(this.applied);
    if (!write) return;
    this.writes.delete(this.applied);
    const isSameEntry = write.term === term || this.bug === "ack-by-index";
    const status = matches ? 200 : 409;
    this.send(write.from, { type: "result", id: write.id, status: isSameEntry ? status : 503 });
  }

  // Clients

  /** @param {Operation} op @param {Respond} respond Gets an HTTP status. */
  request(op, respond) {
    if (!this.leader) {
      respond(503, "no leader");
      return;
    }
    const id = this.nextId++;
    this.requests.set(id, { op, respond, since: this.host.now(), readIndex: Infinity });
    this.send(this.leader, { type: "forward", id, op });
  }

  /** @param {Header & Forward} message */
  onForward({ from, term, id, op }) {
    if (op.value !== undefined) {
      // A write must not be applied twice, or be rejected after a copy of it was accepted.
      if (term !== this.led.term) return this.send(from, { type: "result", id, status: 504 });
      if (this.led.ids.has(id)) return;
      this.led.ids.add(id);
    }
    if (this.role !== "leader") {
      this.send(from, { type: "result", id, status: 503 });
    } else if (op.value !== undefined) {
      this.put(this.last + 1, { term: this.term, op });
      this.writes.set(this.last, { from, id, term: this.term });
    } else {
      const index = Math.max(this.commit, this.firstOwnIndex);
      const read = { from, id, index, round: this.round + 1 };
      if (this.holdsLease()) return this.grant(read);
      if (this.bug === "read-without-quorum") this.grant(read);
      else this.reads.push(read);
    }
  }

  holdsLease() {
    return this.usesLease && this.host.now() < this.reachedByQuorum("leaseEnd");
  }

  /** @param {Read} read */
  grant({ from, id, index }) {
    if (from !== this.name) this.progress[from].beatAt = 0; // The reader needs the commit index.
    this.send(from, { type: "grant", id, index });
  }

  /** @param {Grant} message */
  onGrant({ id, index }) {
    const request = this.requests.get(id);
    if (request) request.readIndex = index;
    this.serveReads();
  }

  serveReads() {
    for (const [id, { op, readIndex }] of this.requests) {
      if (readIndex > this.applied) continue;
      this.finish(id, this.values.has(op.key) ? 200 : 404, this.values.get(op.key));
    }
  }

  /** @param {number} id @param {number} status */
  finish(id, status, body = "") {
    const request = this.requests.get(id);
    this.requests.delete(id);
    if (request) this.outbox.push(() => request.respond(status, body));
  }
}

module.exports = { BUGS, Raft };
