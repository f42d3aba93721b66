#!/usr/bin/env python3
"""Tests bundled clients with corrupt values, absent accounts, and the fields that etcd omits.

Protobuf and its JSON form omit every field that has its default value. No database is needed.
"""
import base64
import contextlib
import io
import json
import os
import runpy
import struct
import subprocess
import sys
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Literal
from unittest import mock

DATABASES = Path(__file__).resolve().parents[3]
sys.dont_write_bytecode = True
sys.path += [str(DATABASES / "etcd"), str(DATABASES / "python")]
from watch_stream import WatchStream, decode, field  # noqa: E402

Json = dict[str, Any]

TRANSFER = {"f": "transfer", "from": 0, "to": 1, "amount": 1}
NO_ACCOUNT = {"fail": "no such account"}
WATCH = {"f": "watch", "key": "w", "value": "1"}
EMPTY = {"key": "dw==", "mod_revision": "2"}


class EtcdClientTest(unittest.TestCase):
    def ask(self, operation: Json, *responses: Json) -> Any:
        """Returns the client's first answer other than an empty list.

        The gateway sends these responses to every request, and keeps the stream of a watch open.
        """
        body = "".join(json.dumps(response) + "\n" for response in responses).encode()

        class Gateway(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                self.rfile.read(int(self.headers["Content-Length"]))
                length = len(body) + (self.path == "/v3/watch")
                self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % length + body)

        with ThreadingHTTPServer(("127.0.0.1", 0), Gateway) as server, subprocess.Popen(
                [sys.executable, "-B", DATABASES / "etcd/client"], text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                env={**os.environ, "TIMEOUT": "30", "PYTHONPATH": str(DATABASES / "python"),
                     "LAB_ADDRESS": f"127.0.0.1:{server.server_port}"}) as client:
            assert client.stdin and client.stdout
            threading.Thread(target=server.handle_request, daemon=True).start()
            client.stdout.readline()
            for _ in range(20):
                print(json.dumps(operation), file=client.stdin, flush=True)
                line = client.stdout.readline()
                self.assertTrue(line, "the client exited")
                if json.loads(line) != {"ok": []}:
                    break
            return json.loads(line)

    def test_a_transaction_reads_a_value_that_is_not_json(self) -> None:
        self.assertEqual({"ok": [["r", 1, "\\xb1"]]}, self.ask(
            {"f": "txn", "ops": [["r", 1]]},
            {"responses": [{"response_range": {"kvs": [{"value": "sQ=="}]}}]}))

    def test_a_transaction_may_have_no_steps(self) -> None:
        with mock.patch.dict(os.environ, LAB_ADDRESS="127.0.0.1:1"):
            transact = load("etcd")["transact"]
        with mock.patch.dict(transact.__globals__, ask=lambda method, request: {}):
            self.assertEqual({}, transact([], dict))

    def test_a_watch_reports_empty_values_and_no_deletes(self) -> None:
        events = [{"type": "DELETE", "kv": {**EMPTY, "mod_revision": "1"}}, {"kv": EMPTY}]
        self.assertEqual({"ok": [[2, ""]]}, self.ask(WATCH, {"result": {"events": events}}))

    def test_a_watch_from_a_compacted_revision_fails(self) -> None:
        self.assertEqual({"fail": "the revisions before 4 are compacted"}, self.ask(
            WATCH, {"result": {"created": True}},
            {"result": {"canceled": True, "compact_revision": "4"}}))

    def test_a_cancelled_watch_fails(self) -> None:
        self.assertEqual({"fail": "no leader"}, self.ask(
            WATCH, {"result": {"canceled": True, "cancel_reason": "no leader"}}))

    def test_a_transfer_needs_both_accounts(self) -> None:
        absent: Json = {"response_range": {}}
        ten = {"response_range": {"kvs": [{**EMPTY, "value": "MTA="}]}}
        for accounts in ([absent, ten], [ten, absent]):
            self.assertEqual(NO_ACCOUNT, self.ask(TRANSFER, {"responses": accounts}))


class WatchStreamTest(unittest.TestCase):
    def test_omitted_fields_have_their_defaults(self) -> None:
        with mock.patch("socket.create_connection"):
            stream = WatchStream("node:1", b"f", [1])
        pair = field(2, field(1, b"f3") + field(3, 7))
        for response in (field(3, 1), field(11, pair), field(11, field(1, 1) + pair),
                         field(1, b"")):
            stream.on_response(decode(response))
        self.assertEqual(
            [[0, "event", 7, "3", ""], [0, "event", 7, "3", None], [0, "progress", 0]],
            stream.messages)


def http(status: int, body: bytes) -> bytes:
    return b"HTTP/1.1 %d x\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body)


def framed(size: int, order: Literal["big", "little"], *messages: bytes) -> bytes:
    return b"".join(len(each).to_bytes(size, order) + each for each in messages)


def galera(value: "bytes | None", deleted: bool) -> bytes:
    rows = [] if value is None else [framed(1, "little", value)]
    return framed(4, "little", b"\n", b"\0\0", b"\0\0", b"\1", b"\3def", b"\xfe", *rows, b"\xfe")


def mongodb(value: "bytes | None", deleted: bool) -> bytes:
    encode = load("mongodb")["encode"]
    filler = "?" * len(value or b"")
    found = {"ok": 1, "isWritablePrimary": True,
             "cursor": {"firstBatch": [] if value is None else [{"v": filler}]}}
    document: bytes = encode(found)
    body = bytes(5) + document.replace(filler.encode() + b"\0\0", (value or b"") + b"\0\0")
    return struct.pack("<4i", len(body) + 16, 1, 1, 2013) + body


def nats(value: "bytes | None", deleted: bool) -> bytes:
    head = b"NATS/1.0%s\r\n\r\n" % (
        b"\r\nKV-Operation: DEL" if deleted else b" 404" if value is None else b"")
    data = head + (value or b"")
    return b"HMSG a 1 %d %d\r\n%s\r\n" % (len(head), len(data), data)


def nats_leader(value: "bytes | None", deleted: bool) -> bytes:
    stored = {"seq": 2, "data": base64.b64encode(value or b"").decode(),
              "hdrs": base64.b64encode(b"KV-Operation: DEL" if deleted else b"").decode()}
    absent = {"error": {"err_code": 10037, "description": "no message found"}}
    data = json.dumps(absent if value is None and not deleted else {"message": stored}).encode()
    return b"MSG a 1 %d\r\n%s\r\n" % (len(data), data)


def redis(value: "bytes | None", deleted: bool) -> bytes:
    return b"$-1\r\n" if value is None else b"$%d\r\n%s\r\n" % (len(value), value)


def seaweedfs(value: "bytes | None", deleted: bool) -> bytes:
    return http(404, b"") if value is None else http(200, value)


def zookeeper(value: "bytes | None", deleted: bool) -> bytes:
    head = struct.pack(">iqi", 0, 0, -101 if value is None else 0)
    return framed(4, "big", b"session", head + framed(4, "big", value or b"") + bytes(68))


class EveryClientTest(unittest.TestCase):
    """Runs each client's whole loop on prepared bytes, or on a mock of its library."""

    VALUES = [(b"", False, ""), (None, False, None), (None, True, None),
              (b"\xb17", False, "\\xb17")]
    WIRES = {"galera": galera, "mongodb": mongodb, "nats": nats, "nats leader": nats_leader,
             "redis": redis, "seaweedfs": seaweedfs, "zookeeper": zookeeper}

    def answer(self, database: str, operation: Json, wire: bytes = b"", **modules: Any) -> Any:
        def connect(address: Any, *_: Any, **__: Any) -> mock.Mock:
            sentinel = b"*2\r\n$1\r\na\r\n$1\r\n1\r\n"
            data = sentinel if address[1] == 26379 else wire
            return mock.Mock(**{"makefile.return_value": io.BytesIO(data)})

        variables = {"LAB_ADDRESS": "a:1", "LAB_IP": "a", "LAB_IPS": "a", "LAB_CACHE": "/none",
                     "READS": database.partition(" ")[2] or "any"}
        output = io.StringIO()
        with mock.patch("socket.create_connection", connect), \
                mock.patch.dict(os.environ, variables), mock.patch.dict(sys.modules, modules), \
                mock.patch("sys.stdin", [json.dumps(operation)]), \
                contextlib.redirect_stdout(output):
            runpy.run_path(str(DATABASES / database.split()[0] / "client"))
        return json.loads(output.getvalue().splitlines()[1])

    def test_each_python_client_is_tested(self) -> None:
        clients = {client.parent.name for client in DATABASES.glob("*/client")
                   if "python" in client.read_text().splitlines()[0]}
        self.assertLessEqual(clients, {*self.WIRES, "etcd", "kafka", "rabbitmq"})

    def test_reads(self) -> None:
        for database, wire in self.WIRES.items():
            for value, deleted, expected in self.VALUES:
                with self.subTest(database=database, value=value, deleted=deleted):
                    answer = self.answer(database, {"f": "read", "key": "k"}, wire(value, deleted))
                    self.assertEqual(expected, answer.get("ok", answer))

    def test_a_lost_response_fails_a_read_and_leaves_a_write_open(self) -> None:
        for database, wire in self.WIRES.items():
            greeting = {"galera": 17, "zookeeper": 11}.get(database, 0)
            if database != "mongodb":  # Its client first asks for the primary.
                data = wire(b"1", False)[:greeting]
                for f, outcome in ("read", "fail"), ("write", "unknown"):
                    with self.subTest(database=database, f=f):
                        operation = {"f": f, "key": "k", "value": "1"}
                        self.assertIn(outcome, self.answer(database, operation, data))

    def test_clients_that_seek_a_node_name_it(self) -> None:
        for database, node in ("galera", "a:1"), ("mongodb", "a:27017"), ("redis", "a:1"):
            wire = self.WIRES[database](b"1", False)
            self.assertEqual(node, self.answer(database, {"f": "read", "key": "k"}, wire)["node"])

    def test_a_conflict_of_galera_fails_only_if_the_members_are_unchanged(self) -> None:
        def view(number: bytes) -> list[bytes]:
            return [b"\1", b"\3def", b"\xfe", b"\1" + number, b"\xfe"]

        conflict = b"\xff" + (1213).to_bytes(2, "little") + b"#40001Deadlock"
        for number, outcome in (b"3", "fail"), (b"4", "unknown"), (b"", "unknown"):
            later = view(number) if number else []
            wire = framed(4, "little", b"\n", b"\0\0", *view(b"3"), conflict, *later)
            self.assertIn(
                outcome, self.answer("galera", {"f": "write", "key": "k", "value": "1"}, wire))

    def test_kafka(self) -> None:
        for value, deleted, expected in self.VALUES:
            library = mock.MagicMock(KafkaError=LookupError)
            consumer = library.KafkaConsumer()
            consumer.end_offsets().__getitem__.return_value = 1
            consumer.position.side_effect = [1, 0, 1]  # The first poll is the client's warm-up.
            records = [mock.Mock(key=b"k", value=value, offset=0)] * (deleted or value is not None)
            consumer.poll().get.return_value = records
            consumer._client.cluster.leader_for_partition.return_value = 2
            modules = dict.fromkeys(["checksums", "kafka", "kafka.admin", "kafka.errors"], library)
            self.assertEqual(
                {"ok": [[0, expected or ""]] if records else [], "node": "n2"},
                self.answer("kafka", {"f": "poll", "key": "k", "value": "0"}, **modules))

    def test_rabbitmq(self) -> None:
        for value, _, expected in self.VALUES:
            pika = mock.Mock(**{"exceptions.AMQPError": LookupError})
            method = None if value is None else mock.Mock()
            pika.BlockingConnection().channel().basic_get.return_value = method, None, value
            self.assertEqual(
                {"ok": expected}, self.answer("rabbitmq", {"f": "dequeue", "key": "k"}, pika=pika))


class NatsPrimariesTest(unittest.TestCase):
    def primaries(self, indent: "int | None", *streams: tuple[str, str, str]) -> str:
        """Runs the program against n1. A stream is its name, its leader and its last write."""
        details = [{"name": name, "cluster": {"leader": leader} if leader else {},
                    "state": {"last_ts": f"2026-01-01T00:00:{seconds}Z"}}
                   for name, leader, seconds in streams]
        report = {"meta_cluster": {"leader": "n1"},
                  "account_details": [{"stream_detail": details}] if details else []}

        class Monitor(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.wfile.write(http(200, json.dumps(report, indent=indent).encode()))

        # The port is fixed, so each process takes a loopback address of its own.
        ip = "127.%d.%d.%d" % tuple(os.getpid().to_bytes(3, "big"))
        with ThreadingHTTPServer((ip, 8222), Monitor) as server:
            threading.Thread(target=server.handle_request, daemon=True).start()
            return subprocess.check_output(
                [DATABASES / "nats/primaries"], text=True,
                env={**os.environ, "LAB_NODES": "n1", "LAB_IPS": ip}).strip()

    def test_only_the_leader_of_the_stream_in_use_is_named(self) -> None:
        for indent in 2, None:
            self.assertEqual("", self.primaries(indent))
            for leader, expected in ("n1", "n1"), ("n2", ""), ("", ""):
                for used, idle in ("KV_lab", "queue"), ("log", "KV_lab"):
                    streams = [(used, leader, "05.51"), (idle, "n2" if expected else "n1", "05.5")]
                    self.assertEqual(expected, self.primaries(indent, *streams))
                    self.assertEqual(expected, self.primaries(indent, *reversed(streams)))


class AbsentAccountTest(unittest.TestCase):
    def test_galera(self) -> None:
        client = load("galera")
        for rows in ([[], ["10"]], [["10"], []]):
            with self.assertRaisesRegex(client["Rejected"], NO_ACCOUNT["fail"]):
                client["transfer"](mock.Mock(**{"query.side_effect": rows}), TRANSFER)

    def test_mongodb(self) -> None:
        execute = load("mongodb")["Transaction"].execute
        for balances in [None, 100], [100, None]:
            transaction = mock.Mock(**{"get.side_effect": balances})
            self.assertEqual(NO_ACCOUNT, execute(transaction, TRANSFER))


class CorruptValueTest(unittest.TestCase):
    def test_no_client_decodes_strictly(self) -> None:
        for client in [*DATABASES.glob("*/client"), DATABASES.parent / "examples/client.py"]:
            for line in client.read_text().splitlines():
                if "b64encode" not in line:
                    self.assertNotRegex(line, r'\.decode\(\)|"utf-8"\)', client)

    def test_galera(self) -> None:
        read = load("galera")["read"]
        for text, value in ("q7", "q7"), ("", ""), (" 1 q", [1, "q"]), ("-3", -3):
            self.assertEqual(value, read(mock.Mock(**{"query.return_value": [text]}), 1))

    def test_mongodb(self) -> None:
        client = load("mongodb")
        data = client["encode"]({"w": "17"}).replace(b"17", b"\xb17")
        self.assertIn("xb17", client["value_of"](client["decode"](data)))


def load(database: str) -> dict[str, Any]:
    """Runs a client without operations, and returns its definitions."""
    with mock.patch("sys.stdin", []), contextlib.redirect_stdout(io.StringIO()):
        return runpy.run_path(str(DATABASES / database / "client"))


if __name__ == "__main__":
    unittest.main()
