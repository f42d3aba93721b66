#!/usr/bin/env python3
"""The protocols of journal_store.py, with their dialects of errors. As a program, its client."""
import json
import os
import socket
import sys

import journal_answers

DIALECT = os.environ.get("DIALECT", "vague")
LATENCY = int(os.environ.get("LATENCY", 0)) / 1000

# The answers for a refusal, for an unknown outcome, and for a mismatch.
HTTP_ERRORS = {
    "plain": [(421, "not the leader"), (503, "timeout"), (409, "mismatch")],
    "conflict": [(409, "not the leader"), (500, "deadline exceeded"), (412, "mismatch")],
    "acks": [(403, "read-only"), (200, '{"acks":1}'), (412, "")],
    "vague": [(503, ""), (504, ""), (409, "")],
}
REDIS_ERRORS = {
    "plain": ["READONLY this is a replica", "TIMEOUT no quorum"],
    "conflict": ["NOTLEADER ask another node", "ERR context deadline exceeded"],
    "acks": ["NOREPLICAS too few", "ERR backend conn reset"],
    "vague": ["ERR try another node", "ERR it went wrong"],
}
ERRORS = ["refused", "unclear", "mismatch"]


def cli(request, answer, owner):
    f, key, _, _ = request
    plain = {"ok": "OK", "absent": (404, f"key {key} not found"), "unclear": (500, "error"),
             "refused": (500, "error" if DIALECT == "vague" else "not the leader"),
             "mismatch": (409, "the value has changed")}
    code, text = journal_answers.word(plain, f in ("read", "local"), *answer(*request), owner(key))
    return f"{code} {text}\n"


def http(line, stream, answer, owner):
    method, path, _ = line.split()
    length = 0
    while header := stream.readline().strip().lower():
        if header.startswith(b"content-length:"):
            length = int(header.split(b":")[1])
    body = stream.read(length).decode()
    if len(body) < length:
        raise ConnectionError("truncated request")
    key, _, query = path[1:].partition("?")
    f = {"GET": query or "read", "PUT": "cas" if query else "write",
         "POST": "append", "DELETE": "delete"}[method]
    status, value = answer(f, key, body or None, query.partition("=")[2] or None)
    location = ""
    if status == "redirect":
        code, text, location = 307, "", f"Location: http://{value}{path}\r\n"
    else:
        plain = {error: (503 if method == "GET" and code == 200 else code, text)
                 for error, (code, text) in zip(ERRORS, HTTP_ERRORS[DIALECT], strict=True)}
        plain.update(ok='{"acks":3}' if DIALECT == "acks" else "", absent=(404, ""))
        code, text = journal_answers.word(plain, method == "GET", status, value, owner(key))
    return f"HTTP/1.1 {code} -\r\n{location}Content-Length: {len(text)}\r\n\r\n{text}"


def redis(line, stream, answer, owner):
    command, *words = (
        stream.read(int(stream.readline()[1:]) + 2)[:-2].decode() for _ in range(int(line[1:])))
    f = {"GET": "read", "SET": "write", "DEL": "delete", "APPEND": "append"}.get(command)
    if command == "EVAL" and DIALECT != "vague":  # That dialect has no scripts.
        status, value = answer("cas", words[2], words[4], words[3] or None)
    elif f:
        status, value = answer(f, *words)
    else:
        return f"-ERR unknown command '{command}'\r\n"
    bulk = f"${len(value)}\r\n{value}\r\n" if value is not None else "$-1\r\n"
    if status == "ok" and command == "SET":
        return f"+{journal_answers.acknowledgement('OK', owner(words[0]))[1]}\r\n"
    if status == "ok":
        return {"GET": bulk, "EVAL": "*1\r\n$2\r\nok\r\n"}.get(command, ":1\r\n")
    if status == "mismatch":
        return "*2\r\n$8\r\nmismatch\r\n" + bulk
    if status == "redirect":
        return f"-MOVED 1 {value}\r\n"
    sign = "+" if os.environ.get("FAILURE") == "success" else "-"
    return f"{sign}{REDIS_ERRORS[DIALECT][ERRORS.index(status)]}\r\n"


def call(endpoint, verb, request, seconds):
    try:
        with socket.create_connection(endpoint, seconds + LATENCY) as link:
            link.sendall(f"{verb} {json.dumps(request)}\n".encode())
            return json.loads(link.makefile().readline())
    except (OSError, ValueError):
        return "unclear", None


def run_client():
    print('{"ready":true}', flush=True)
    host, _, port = os.environ["LAB_ADDRESS"].rpartition(":")
    for line in sys.stdin:
        request = [json.loads(line).get(field) for field in ("f", "key", "value", "old")]
        status, value = call((host, int(port)), "CALL", request, 1)
        responses = {"ok": {"ok": value}, "mismatch": {"mismatch": value},
                     "refused": {"fail": "refused"}, "unclear": {"unknown": "timeout"}}
        print(json.dumps(responses[status]), flush=True)  # The bug client-dies has another status.


if __name__ == "__main__":
    run_client()
