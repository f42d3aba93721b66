#!/usr/bin/env python3
"""Tests bundled clients with corrupt values, absent accounts, and the fields that etcd omits.

Protobuf and its JSON form omit every field that has its default value. No database is needed.
"""
import contextlib
import io
import json
import os
import runpy
import subprocess
import sys
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from unittest import mock

DATABASES = Path(__file__).resolve().parents[3]
sys.dont_write_bytecode = True
sys.path.append(str(DATABASES / "etcd"))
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
                [sys.executable, DATABASES / "etcd/client"], text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                env={**os.environ, "TIMEOUT": "30",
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

    def test_an_empty_value_is_read(self) -> None:
        self.assertEqual({"ok": ""}, self.ask({"f": "read", "key": "w"}, {"kvs": [EMPTY]}))

    def test_a_value_that_is_not_utf8_is_read(self) -> None:
        self.assertEqual(
            {"ok": "\\xb1"}, self.ask({"f": "read", "key": "w"}, {"kvs": [{"value": "sQ=="}]}))

    def test_a_transaction_reads_a_value_that_is_not_json(self) -> None:
        self.assertEqual({"ok": [["r", 1, "\\xb1"]]}, self.ask(
            {"f": "txn", "ops": [["r", 1]]},
            {"responses": [{"response_range": {"kvs": [{"value": "sQ=="}]}}]}))

    def test_a_cas_sees_an_empty_value(self) -> None:
        self.assertEqual({"mismatch": ""}, self.ask(
            {"f": "cas", "key": "w", "old": "1", "value": "2"},
            {"responses": [{"response_range": {"kvs": [EMPTY]}}]}))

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


class AbsentAccountTest(unittest.TestCase):
    def test_galera(self) -> None:
        client = load("galera")
        for rows in ([[], ["10"]], [["10"], []]):
            with self.assertRaisesRegex(client["NotCommitted"], NO_ACCOUNT["fail"]):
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

    def test_redis(self) -> None:
        connection = mock.Mock(input=io.BytesIO(b"$2\r\n\xb17\r\n"))
        self.assertEqual("\\xb17", load("redis")["Redis"].answer(connection))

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
