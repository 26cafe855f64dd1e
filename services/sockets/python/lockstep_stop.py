"""Prepares this process for its end, when Lockstep is about to kill or interrupt it."""

from __future__ import annotations

import _thread
import os
import signal
from contextlib import suppress
from typing import Callable

import lockstep_delay
from lockstep_link import connect, exchange

# lockstep_delay replaces it later.
exit_at_once = os._exit


def prepare_windows_interrupt() -> Callable[[], None]:
    """Windows can neither send a signal nor find the children of a process that has ended. A job object ends them."""
    import ctypes

    kernel = ctypes.WinDLL("kernel32")
    job = ctypes.c_void_p(kernel.CreateJobObjectW(None, None))
    kernel.AssignProcessToJobObject(job, ctypes.c_void_p(kernel.GetCurrentProcess()))

    def interrupt() -> None:
        # JOBOBJECT_EXTENDED_LIMIT_INFORMATION, which is class 9, with the flag JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE.
        limits = (ctypes.c_uint32 * (36 if ctypes.sizeof(job) == 8 else 28))(0, 0, 0, 0, 0x2000)
        kernel.SetInformationJobObject(job, 9, limits, ctypes.sizeof(limits))
        signal.raise_signal(signal.SIGINT)

    return interrupt


def await_end(interrupt: Callable[[], None] | None) -> None:
    """The next request tells Lockstep that the process is ready. If Lockstep has gone, the process ends itself."""
    with suppress(OSError, ValueError):
        connection = connect()
        while True:
            if exchange(connection, "await-end") == "kill":
                lockstep_delay.is_killed = True
                lockstep_delay.finish()
            else:
                lockstep_delay.is_interrupted = True
                if interrupt:
                    interrupt()
    exit_at_once(1)


def start_process() -> None:
    _thread.start_new_thread(await_end, (prepare_windows_interrupt() if os.name == "nt" else None,))


def install() -> None:
    start_process()
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=start_process)
