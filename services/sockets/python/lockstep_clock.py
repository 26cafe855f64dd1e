"""Adds this process's offset to every clock of the standard library."""

from __future__ import annotations

import datetime
import gc
import time
from functools import partial
from typing import Any, Callable

from lockstep_link import settings

OFFSET_NS = settings["offsetUs"] * 1000
# Python's cache of attributes may still point to them.
replaced_methods: list[object] = []


class Builtin(partial):
    """Like the function that it replaces, it does not become a method if a class stores it, as in `logging`."""

    def __get__(self, *_: object) -> Builtin:
        return self


def read_shifted(read: Callable[..., float], offset: float) -> float:
    return read() + offset


def read_by_id(read: Callable[[int], float], offset: float, clock: int) -> float:
    measures_work = clock in (time.CLOCK_PROCESS_CPUTIME_ID, time.CLOCK_THREAD_CPUTIME_ID)
    return read(clock) + (0 if measures_work else offset)


def convert_seconds(convert: Callable[[float], Any], seconds: float | None = None) -> Any:
    return convert(time.time() if seconds is None else seconds)


def format_fields(format_time: Callable[..., str], count: int, *arguments: Any) -> str:
    """The time is the last of `count` arguments, and may be left out."""
    return format_time(*arguments, time.localtime()) if len(arguments) == count - 1 else format_time(*arguments)


def now(cls: type[datetime.datetime], tz: datetime.tzinfo | None = None) -> datetime.datetime:
    return cls.fromtimestamp(time.time(), tz)


def utcnow(cls: type[datetime.datetime]) -> datetime.datetime:
    return now(cls, datetime.timezone.utc).replace(tzinfo=None)


def today(cls: type[datetime.date]) -> datetime.date:
    return cls.fromtimestamp(time.time())


def install() -> None:
    def replace(name: str, function: Callable[..., Any], *arguments: Any) -> None:
        if hasattr(time, name):
            setattr(time, name, Builtin(function, getattr(time, name), *arguments))

    for suffix, offset in (("", OFFSET_NS / 1e9), ("_ns", OFFSET_NS)):
        for name in ("time", "monotonic", "perf_counter"):
            replace(name + suffix, read_shifted, offset)
        replace("clock_gettime" + suffix, read_by_id, offset)
    for name in ("localtime", "gmtime", "ctime"):
        replace(name, convert_seconds)
    replace("asctime", format_fields, 1)
    replace("strftime", format_fields, 2)

    # A subclass would change repr, pickle and type(), so the methods go into the read-only classes themselves.
    for cls, method in ((datetime.datetime, now), (datetime.datetime, utcnow), (datetime.date, today)):
        attributes = gc.get_referents(vars(cls))[0]
        replaced_methods.append(attributes[method.__name__])
        attributes[method.__name__] = classmethod(method)
    if datetime.datetime.now.__func__ is not now:
        raise RuntimeError("datetime.now cannot be replaced")
