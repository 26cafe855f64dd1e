"""Connects this process to Lockstep: requests go over loopback, and the program's output and input over pipes."""

from __future__ import annotations

import _thread
import builtins
import io
import json
import os
import select
import selectors
import sys
from socket import socket as PlainSocket
from time import localtime, time
from typing import Any, BinaryIO

settings = json.loads(os.environ["LOCKSTEP_SOCKETS"])
idle_connections: list[BinaryIO] = []
MAIN_THREAD = f"{os.getpid()}/{_thread.get_ident()}"


def connect() -> Any:
    with PlainSocket() as connection:
        connection.settimeout(None)
        connection.connect(("127.0.0.1", settings["port"]))
        return connection.makefile("rwb")


def exchange(connection: BinaryIO, kind: str, **fields: object) -> Any:
    connection.write(json.dumps({"kind": kind, "key": settings["key"], "pid": os.getpid(), **fields}).encode() + b"\n")
    connection.flush()
    return json.loads(connection.readline())


def ask(kind: str, **fields: object) -> Any:
    """Returns Lockstep's answer. No two threads use a connection at once, so that none waits for another."""
    try:
        connection = idle_connections.pop()
    except IndexError:
        connection = connect()
    answer = exchange(connection, kind, **fields)
    idle_connections.append(connection)
    return answer


def send_event(pipe: int, kind: str, text: str = "") -> None:
    """The thread keeps the lines of two threads apart. The time is this computer's, without the offset."""
    thread = f"{os.getpid()}/{_thread.get_ident()}"
    event = {"kind": kind, "thread": thread, "atUs": round(time() * 1e6), "zoneUs": localtime().tm_gmtoff * 10**6}
    event["isMainThread"] = thread == MAIN_THREAD
    # A pipe keeps a short write whole, even if other threads or processes write to it.
    for start in range(0, len(text) or 1, 300):
        os.write(pipe, json.dumps({**event, "text": text[start : start + 300]}).encode() + b"\n")


class Output(io.RawIOBase):
    def __init__(self, events: int) -> None:
        self.events = events

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 2

    def write(self, data: Any) -> int:
        send_event(self.events, "write", bytes(data).decode(errors="replace"))
        return len(data)


class Input(io.RawIOBase):
    def __init__(self, events: int) -> None:
        self.events = events
        self.typed = os.dup(0)
        self.has_asked = False

    def readable(self) -> bool:
        return True

    def ask_for_line(self, kind: str) -> None:
        if not self.has_asked:
            self.has_asked = True
            send_event(self.events, kind)

    def fileno(self) -> int:
        """A program that uses `select` reads only when its line has come, so it must ask for the line now."""
        self.ask_for_line("select")
        return self.typed

    def readinto(self, buffer: Any) -> int:
        data = os.read(self.typed, len(buffer))
        buffer[: len(data)] = data
        return len(data)


def watch_input(lines: Input) -> None:
    """A program may call `fileno` only once, as asyncio does. So every read of that number, or wait for it, asks too."""
    plain_read = os.read
    plain_select = select.select

    def read(number: int, size: int, /) -> bytes:
        if number != lines.typed:
            return plain_read(number, size)
        lines.ask_for_line("read")
        data = plain_read(number, size)
        # A short read may leave a part of the line.
        lines.has_asked = len(data) == size and not data.endswith(b"\n")
        return data

    def select_among(readers: Any, *others: Any) -> Any:
        readers = list(readers)
        if lines.typed in readers:
            lines.ask_for_line("select")
        return plain_select(readers, *others)

    class Selector(selectors.DefaultSelector):
        def select(self, timeout: float | None = None) -> Any:
            if lines.typed in self.get_map():
                lines.ask_for_line("select")
            return super().select(timeout)

    os.read = read
    select.select = select_among
    selectors.DefaultSelector = Selector


def read_line(prompt: object = "") -> str:
    """Stands in for `input`, which would call `fileno` before it shows the prompt."""
    print(prompt, end="", flush=True)
    line = sys.stdin.readline()
    if not line:
        raise EOFError("EOF when reading a line")
    return line.removesuffix("\n")


def install() -> None:
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=idle_connections.clear)
    # The output of the program's own child process stays plain, because the program may read it.
    if os.environ.pop("LOCKSTEP_SOCKETS_PIPES", None):
        events = os.dup(1)
        lines = Input(events)
        sys.stdin = io.TextIOWrapper(lines, "utf-8")
        watch_input(lines)
        sys.stdout = io.TextIOWrapper(Output(events), "utf-8", "backslashreplace", write_through=True)
        sys.stderr = io.TextIOWrapper(Output(events), "utf-8", "backslashreplace", write_through=True)
        builtins.input = read_line
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        ask("start")
