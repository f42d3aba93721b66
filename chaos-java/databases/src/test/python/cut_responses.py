#!/usr/bin/env python3
"""Tests the Python clients of HTTP servers with a read's response cut off after each byte.

http.client takes a response that ends within its headers for a complete one with an empty body.
"""
import json
import os
import socket
import subprocess
import sys
import unittest
from http.client import parse_headers
from pathlib import Path

CHAOS = Path(__file__).resolve().parents[4]


def respond(server: socket.socket, response: bytes) -> None:
    with server.accept()[0] as connection, connection.makefile("rb") as request:
        connection.settimeout(30)
        request.readline()
        headers = parse_headers(request)
        if "Expect" in headers:
            connection.sendall(b"HTTP/1.1 100 Continue\r\n\r\n")
        request.read(int(headers.get("Content-Length", "0")))
        connection.sendall(response)


class CutResponsesTest(unittest.TestCase):
    def check(self, command: str, body: bytes, value: str = "12", f: str = "read") -> None:
        response = b"HTTP/1.1 200 OK\r\nServer: s\r\nContent-Length: %d\r\n\r\n" % len(body) + body
        with socket.create_server(("127.0.0.1", 0)) as server, subprocess.Popen(
                [sys.executable, "-B", *command.split()], cwd=CHAOS, text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                env={**os.environ, "no_proxy": "*", "PYTHONPATH": "databases/python",
                     "LAB_ADDRESS": f"127.0.0.1:{server.getsockname()[1]}"}) as client:
            assert client.stdin and client.stdout
            server.settimeout(30)
            client.stdout.readline()
            for length in range(0 if body else len(response), len(response) + 1):
                print(json.dumps({"f": f, "key": "k"}), file=client.stdin, flush=True)
                respond(server, response[:length])
                answer = json.loads(client.stdout.readline())
                if length < len(response):
                    self.assertIn(list(answer), (["fail"], ["unknown"]), response[:length])
            self.assertEqual({"ok": value}, answer)

    def test_etcd(self) -> None:
        self.check("databases/etcd/client", b'{"header":{"revision":"12"}}', f="revision")

    def test_seaweedfs(self) -> None:
        self.check("databases/seaweedfs/client", b"12")

    def test_sound(self) -> None:
        self.check("examples/sound.py --client", b'{"ok":"12"}')

    def test_example(self) -> None:
        self.check("examples/client.py", b"12")

    def test_a_complete_empty_value_is_reported(self) -> None:
        self.check("examples/client.py", b"", "")


if __name__ == "__main__":
    unittest.main()
