"""Several watches on one gRPC stream of etcd.

The HTTP gateway takes no request on an open stream, and its buffers hide a slow reader. So this
module speaks just enough HTTP/2 and protobuf. Field numbers are those of etcd's rpc.proto.
"""
from __future__ import annotations

import select
import socket
import struct
from typing import Any

DATA, HEADERS, RESET, SETTINGS, PING, GO_AWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM, ACK, END_HEADERS = 1, 1, 4
INITIAL_WINDOW_SIZE = 4
WINDOW_BYTES = 4096  # Small, so that the server soon notices a slow reader.
ALL_WATCHES = 2**64 - 1


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + varint(number >> 7)


def field(number: int, value: int | bytes) -> bytes:
    if isinstance(value, int):
        return bytes([number * 8]) + varint(value)
    return bytes([number * 8 + 2]) + varint(len(value)) + value


def decode(message: bytes) -> dict[int, list[Any]]:
    """The values of each field. All fields in use have one-byte tags."""
    fields: dict[int, list[Any]] = {}
    at = 0
    while at < len(message):
        tag, number, shift = message[at], 0, 0
        while True:
            at += 1
            number |= (message[at] & 127) << shift
            shift += 7
            if message[at] < 128:
                break
        at += 1
        fields.setdefault(tag >> 3, []).append(message[at:at + number] if tag & 7 else number)
        at += number if tag & 7 else 0
    return fields


def decode_text(fields: dict[int, list[Any]], number: int, start: int = 0) -> str:
    """A field of bytes, from an offset on. Protobuf omits an empty one."""
    data: bytes = fields.get(number, [b""])[0]
    return data[start:].decode(errors="backslashreplace")


class WatchStream:
    """Every method raises OSError once the stream has ended."""

    def __init__(self, address: str, prefix: bytes, revisions: list[int]) -> None:
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), 1)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.prefix = prefix
        self.frames = self.data = b""
        self.watches: dict[int, int] = {}  # Our number, by the server's id.
        self.messages: list[list[Any]] = []
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.send(SETTINGS, 0, 0, struct.pack(">HI", INITIAL_WINDOW_SIZE, WINDOW_BYTES))
        headers = {":method": "POST", ":scheme": "http", ":path": "/etcdserverpb.Watch/Watch",
                   ":authority": address, "content-type": "application/grpc", "te": "trailers"}
        self.send(HEADERS, END_HEADERS, 1, "".join(
            f"\0{len(name):c}{name}{len(text):c}{text}" for name, text in headers.items()).encode())
        keys = field(1, prefix) + field(2, prefix[:-1] + bytes([prefix[-1] + 1]))
        for revision in revisions:
            self.request(field(1, keys + field(3, revision)))

    def send(self, kind: int, flags: int, stream: int, payload: bytes) -> None:
        self.socket.sendall(struct.pack(">IBBI", len(payload), kind, flags, stream)[1:] + payload)

    def request(self, message: bytes) -> None:
        self.send(DATA, 0, 1, struct.pack(">BI", 0, len(message)) + message)

    def request_progress(self) -> None:
        self.request(field(3, b""))

    def receive(self, most: int) -> list[list[Any]]:
        """The next messages, as the client protocol has them. Waits only briefly."""
        while len(self.messages) < most:
            # The rest of a partial message is on its way.
            if not select.select([self.socket], [], [], 0.05 if self.data else 0.001)[0]:
                break
            received = self.socket.recv(WINDOW_BYTES)
            if not received:
                raise OSError("the node closed the stream")
            self.frames += received
            while len(self.frames) >= (end := 9 + int.from_bytes(self.frames[:3], "big")):
                self.on_frame(self.frames[3], self.frames[4], self.frames[9:end])
                self.frames = self.frames[end:]
        first, self.messages = self.messages[:most], self.messages[most:]
        return first

    def on_frame(self, kind: int, flags: int, payload: bytes) -> None:
        if kind in (RESET, GO_AWAY) or kind == HEADERS and flags & END_STREAM:
            raise OSError("the node ended the stream")
        if kind in (SETTINGS, PING) and not flags & ACK:
            self.send(kind, ACK, 0, payload if kind == PING else b"")
        elif kind == DATA and payload:
            for stream in (0, 1):
                self.send(WINDOW_UPDATE, 0, stream, struct.pack(">I", len(payload)))
            self.data += payload
            while len(self.data) >= (end := 5 + int.from_bytes(self.data[1:5], "big")):
                self.on_response(decode(self.data[5:end]))
                self.data = self.data[end:]

    def on_response(self, response: dict[int, list[Any]]) -> None:
        watch, created, cancelled, compacted = (response.get(n, [0])[0] for n in (2, 3, 4, 5))
        if created:
            self.watches[watch] = len(self.watches)
        if compacted:
            self.messages.append([self.watches[watch], "compacted", compacted])
        elif cancelled:
            raise OSError("the node cancelled a watch")
        elif 11 in response:
            for event in map(decode, response[11]):
                pair = decode(event[2][0])
                value = None if event.get(1) == [1] else decode_text(pair, 5)
                key = decode_text(pair, 1, len(self.prefix))
                self.messages.append([self.watches[watch], "event", pair[3][0], key, value])
        elif not created:
            revision = decode(response[1][0]).get(3, [0])[0]
            self.messages += [[number, "progress", revision]
                              for key, number in self.watches.items()
                              if watch in (key, ALL_WATCHES)]
