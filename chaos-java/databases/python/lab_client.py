"""The client protocol of docs/client-protocol.md, for the bundled Python clients.

The lab adds this directory to the PYTHONPATH of every client program, and of a target's programs.
"""
from __future__ import annotations

import contextlib
import json
import re
import sys
from collections.abc import Callable, Iterator
from typing import Any, TypeVar

Json = dict[str, Any]
Connection = TypeVar("Connection")

READS = ("read", "members", "count", "poll")
STATELESS = ("write", "cas", "delete", "txn", "transfer")
UNSUPPORTED: Json = {"unsupported": True}


class Rejected(Exception):
    """The operation had no effect."""


def text(data: bytes) -> str:
    """Decodes a value. A corrupt one is the evidence of a bug, so it must reach the checker."""
    return data.decode(errors="backslashreplace")


def number(value: str) -> int | str:
    """A corrupt number stays text, for the same reason."""
    return int(value) if re.fullmatch("-?[0-9]+", value) else value


@contextlib.contextmanager
def before_update(*errors: type[Exception]) -> Iterator[None]:
    """Turns these errors and OSError into Rejected, in steps that cannot have an effect yet."""
    expected: tuple[type[Exception], ...] = (OSError, *errors)
    try:
        yield
    except expected as error:
        raise Rejected(describe(error)) from error


def describe(error: Exception) -> str:
    """The errors of libraries often have their meaning only in their type."""
    is_plain = isinstance(error, OSError) or type(error).__module__ in ("__main__", __name__)
    return str(error) if is_plain and str(error) else repr(error)


def serve(
    connect: Callable[[], Connection],
    execute: Callable[[Connection, Json], Json],
    *errors: type[Exception],
    node: Callable[[Connection], str] | None = None,
    reusable: bool = False,
) -> None:
    """Answers operations until standard input ends. It connects again after each error.

    After OSError or one of the given errors, an update is indeterminate and a read has failed. Any
    other exception ends the client, which the lab reports.

    node: the name or HOST:PORT of the connection's node, if that may not be the client's own.
    reusable: whether dropping a connection ends all its work. If so, the lab need not start a new
    program after an indeterminate write.
    """
    expected: tuple[type[Exception], ...] = (Rejected, OSError, *errors)
    connection: Connection | None = None
    print('{"ready":true}', flush=True)
    for line in sys.stdin:
        operation = json.loads(line)
        try:
            if connection is None:
                with before_update(*errors):
                    connection = connect()
            answer = execute(connection, operation)
            if node:
                answer = {**answer, "node": node(connection)}
        except expected as error:
            has_failed = isinstance(error, Rejected) or operation["f"] in READS
            connection, answer = None, {"fail" if has_failed else "unknown": describe(error)}
            if reusable and not has_failed and operation["f"] in STATELESS:
                answer["reusable"] = True
        print(json.dumps(answer, default=repr), flush=True)
