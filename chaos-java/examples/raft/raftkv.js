#!/usr/bin/env node
// A Raft key-value store for three or more nodes: GET /KEY, PUT /KEY and PUT /KEY?old=VALUE.
//
//     ./ariadne test --start chaos-java/examples/raft/raftkv.js --pace failover
//
// --env BUG=NAME enables a bug; "raftkv.js --bugs" lists them. The election timeout is one to two
// times the variable ELECTION_MS. With READS=lease, the leader serves reads under a lease instead
// of asking a quorum for each. A new leader writes its name to LEADER_FILE, if that is set.
"use strict";
const fs = require("fs");
const http = require("http");
const net = require("net");
const { StringDecoder } = require("string_decoder");
const { BUGS, Raft } = require("./raft");

const ELECTION_MS = Number(process.env.ELECTION_MS ?? 300);
const READS = process.env.READS ?? "quorum";
const TICK_MS = 20;
const UPGRADE = "GET / HTTP/1.1\r\nHost: peer\r\nConnection: Upgrade\r\nUpgrade: raft\r\n\r\n";

/** @param {string} text HOST:PORT */
function address(text) {
  const [host, port] = text.split(":");
  return { host, port: Number(port) };
}

/** @param {object} value */
function jsonLine(value) {
  return JSON.stringify(value) + "\n";
}

/** A file with one record per line. */
class WriteAheadLog {
  /** @param {string} directory */
  constructor(directory) {
    this.directory = directory;
    this.path = `${directory}/wal`;
  }

  /** @returns {object[]} */
  load() {
    const records = [];
    const text = fs.existsSync(this.path) ? fs.readFileSync(this.path, "utf8") : "";
    for (const line of text.split("\n")) {
      try {
        records.push(JSON.parse(line));
      } catch {
        break; // The end of the file, or a torn write.
      }
    }
    this.replace(records);
    return records;
  }

  /** @param {object[]} records */
  append(records) {
    fs.writeFileSync(this.file, records.map(jsonLine).join(""));
  }

  sync() {
    fs.fdatasyncSync(this.file);
  }

  /** Replaces the file atomically and durably. @param {object[]} records */
  replace(records) {
    if (this.file) fs.closeSync(this.file);
    this.file = fs.openSync(`${this.path}.new`, "w");
    this.append(records);
    fs.fsyncSync(this.file);
    fs.renameSync(`${this.path}.new`, this.path);
    const directory = fs.openSync(this.directory, "r");
    fs.fsyncSync(directory);
    fs.closeSync(directory);
  }
}

/** The connection to a peer. It is replaced if a ping stays unanswered for too long. */
class PeerLink {
  connectAt = 0;
  pingAt = 0;
  pongDeadline = Infinity;

  /** @param {string} peer HOST:PORT */
  constructor(peer) {
    this.peer = address(peer);
  }

  /** @param {object} message */
  send(message) {
    const now = performance.now();
    if (now > this.pongDeadline) this.socket.destroy();
    if (!this.socket || this.socket.destroyed) {
      if (now < this.connectAt) return;
      this.connectAt = now + ELECTION_MS / 6;
      this.connect();
    }
    const ping = now >= this.pingAt;
    if (ping) {
      this.pingAt = now + ELECTION_MS / 2;
      this.pongDeadline = Math.min(this.pongDeadline, now + 2 * ELECTION_MS);
    }
    this.socket.write(jsonLine({ message, ping }));
  }

  connect() {
    this.pingAt = 0;
    this.pongDeadline = Infinity;
    const socket = net.connect({ ...this.peer, noDelay: true });
    socket.on("error", () => socket.destroy());
    socket.on("data", () => (this.pongDeadline = Infinity));
    socket.write(UPGRADE);
    this.socket = socket;
  }
}

let announcedTerm = 0;

/** Names a new leader for the program "primaries". @param {Raft} raft */
function announce(raft) {
  const { LEADER_FILE: file, LAB_NODE: name } = process.env;
  if (!file || raft.role !== "leader" || raft.term === announcedTerm) return;
  announcedTerm = raft.term;
  fs.writeFileSync(`${file}.${name}`, `${name}\n`);
  fs.renameSync(`${file}.${name}`, file);
}

/** Serves clients and peers on one port. @param {Raft} raft @param {string} listen HOST:PORT */
function serve(raft, listen) {
  let flush = null;
  const flushSoon = () => {
    flush ??= setImmediate(() => {
      flush = null;
      raft.flush();
      announce(raft);
    });
  };
  setInterval(() => {
    raft.tick();
    flushSoon();
  }, TICK_MS);

  const server = http.createServer({ keepAliveTimeout: 600_000 }, (request, response) => {
    const respond = (statusCode, body) => Object.assign(response, { statusCode }).end(body);
    const [key, query] = request.url.slice(1).split("?");
    const old = new URLSearchParams(query).get("old") ?? undefined;
    let value = "";
    request.setEncoding("utf8").on("data", (chunk) => (value += chunk));
    request.on("end", () => {
      if (request.method === "GET") raft.request({ key }, respond);
      else if (request.method === "PUT") raft.request({ key, value, old }, respond);
      else respond(405, "only GET and PUT are supported");
      flushSoon();
    });
  });
  server.on("upgrade", (request, socket, head) => {
    const decoder = new StringDecoder();
    let partial = "";
    socket.unshift(head);
    socket.on("error", () => socket.destroy()).on("end", () => socket.destroy());
    socket.on("data", (chunk) => {
      const lines = (partial + decoder.write(chunk)).split("\n");
      partial = lines.pop();
      for (const { message, ping } of lines.map((line) => JSON.parse(line))) {
        if (ping) socket.write(".");
        raft.receive(message);
      }
      flushSoon();
    });
  });
  server.listen(address(listen));
}

function main() {
  const { LAB_NODE: name, LAB_LISTEN, LAB_PEERS, LAB_DATA, BUG: bug = "none" } = process.env;
  if (bug !== "none" && !BUGS.includes(bug)) {
    throw new Error(`unknown bug ${bug}; there are: ${BUGS.join(", ")}`);
  }
  if (READS !== "quorum" && READS !== "lease") {
    throw new Error(`unknown READS=${READS}; choose quorum or lease`);
  }
  const peers = LAB_PEERS.split(",").map((peer) => peer.split("="));
  const links = new Map(peers.map(([peer, where]) => [peer, new PeerLink(where)]));
  const host = {
    now: () => performance.now(),
    log: (text) => fs.writeSync(1, `${new Date().toISOString()} ${name} ${text}\n`),
    send: (to, message) => links.get(to).send(message),
    disk: new WriteAheadLog(LAB_DATA),
  };
  const members = [...links.keys()];
  const settings = { name, members, electionMs: ELECTION_MS, lease: READS === "lease", bug };
  serve(new Raft(settings, host), LAB_LISTEN);
}

if (process.argv[2] === "--bugs") console.log(BUGS.join("\n"));
else main();
