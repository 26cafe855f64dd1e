"""Holds back what a socket sends, for the one-way delay. A proxy would join messages, and hide their sender."""

from __future__ import annotations

import _thread
import atexit
import os
import sys
import threading
import warnings
from collections import deque
from time import monotonic, sleep
from typing import Callable

from lockstep_link import ask, settings

DELAY = settings["delayUs"] / 1e6
RETRY_AFTER = 0.005
# A delivery returns True if it must be tried again.
Delivery = Callable[[], object]

queues: dict[object, deque[tuple[float, Delivery]]] = {}
changed = threading.Condition()
worst_lateness = 0.0
is_killed = False
is_interrupted = False


def halt_if_killed() -> None:
    """A killed process lives until its earlier messages have arrived, but it must send nothing more."""
    while is_killed:
        sleep(1)


def post(sender: object, sent_at: float, delivery: Delivery) -> None:
    """The deliveries of one sender keep their order."""
    if sys.is_finalizing():
        # Python may have stopped the delivering thread while it held the lock.
        return
    with changed:
        queues.setdefault(sender, deque()).append((sent_at + DELAY, delivery))
        changed.notify()


def report_lateness(due: float) -> None:
    global worst_lateness
    lateness = monotonic() - due
    if lateness > worst_lateness + RETRY_AFTER:
        worst_lateness = lateness
        ask("late", lateUs=round(lateness * 1e6))


def deliver_forever() -> None:
    while True:
        with changed:
            sender, queue = min(list(queues.items()), key=lambda item: item[1][0][0], default=(None, None))
            wait = queue[0][0] - monotonic() if queue else None
            if wait is None or wait > 0:
                changed.wait(wait)
                continue
        due, delivery = queue[0]
        if delivery() is True:
            queue[0] = (monotonic() + RETRY_AFTER, delivery)
            continue
        report_lateness(due)
        with changed:
            queue.popleft()
            if not queue:
                del queues[sender]


def finish() -> None:
    """Messages that are on their way still arrive after their sender has ended."""
    deadline = monotonic() + DELAY + 2
    while queues and not is_interrupted and monotonic() < deadline:
        sleep(RETRY_AFTER)


def start_process() -> None:
    global changed
    queues.clear()
    changed = threading.Condition()
    # Unlike a Thread, it is not among the threads that the program can count or join.
    _thread.start_new_thread(deliver_forever, ())


def install() -> None:
    exit_at_once = os._exit
    os._exit = lambda status: (finish(), exit_at_once(status))
    atexit.register(finish)
    start_process()
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=start_process)
        warnings.filterwarnings("ignore", "This process .* is multi-threaded")
