"""Refuses the obvious ways to set the system clock or to bypass the sockets, and reports crashes. It is not a sandbox."""

from __future__ import annotations

import os
import re
import sys
import threading
import time
from typing import Any, NoReturn

from lockstep_link import ask

OWN_NETWORKING = {"zmq", "grpc", "mpi4py", "uvloop", "gevent", "pycurl"}
CLOCK_FUNCTION = re.compile(r"settimeofday|clock_(set|adj)time|adjtimex?|stime|(Nt)?Set(System|Local)Time")
CLOCK_COMMAND = re.compile(
    r"""(?<![\w.-])(
        (timedatectl|hwclock|ntpdate|sntp|rdate|chronyc|w32tm|set-date|systemsetup)(\.exe)?(?![\w./\\-])
        | date\b[^;&|]*\s["']?(-u?s|--set|-f)             # Linux and macOS
        | (date|time)(\.exe)?["']?\s+(-u\s+)?["']?\d      # those, and Windows
    ) | \|\s*(date|time)\s*$""",
    re.IGNORECASE | re.VERBOSE,
)
# Errors that code for Python 2 has in Python 3.
PYTHON_2_ERROR = re.compile(
    r"""TabError | SyntaxError:.(Missing.parentheses.in.call|multiple.exception.types)
    | NameError:.name.'(raw_input|xrange|unicode|long)'
    | ModuleNotFoundError:.*'(thread|Queue|SocketServer|xmlrpclib|SimpleXMLRPCServer|cPickle|Tkinter|urllib2)'""",
    re.VERBOSE,
)
# The position of the command among the arguments of each audit event.
COMMAND_EVENTS = {"os.system": 0, "subprocess.Popen": 1, "os.exec": 1, "os.posix_spawn": 1, "os.spawn": 2}


class Refusal(PermissionError):
    """Lockstep has told the user why."""


def refuse(cause: str, subject: str, error: type[Exception] = Refusal) -> NoReturn:
    ask("note", cause=cause, subject=subject)
    raise error(f"Lockstep does not allow {subject}")


def audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in COMMAND_EVENTS:
        words = arguments[COMMAND_EVENTS[event]]
        command = " ".join(map(os.fsdecode, words if isinstance(words, (list, tuple)) else [words]))
        if CLOCK_COMMAND.search(command):
            refuse("sets-clock", command)
    elif event == "ctypes.dlsym" and CLOCK_FUNCTION.fullmatch(str(arguments[1])):
        refuse("sets-clock", arguments[1])
    elif event == "import" and arguments[0] == "win32api":
        refuse("sets-clock", "win32api", ImportError)
    elif event == "import" and arguments[0].partition(".")[0] in OWN_NETWORKING:
        refuse("bypasses-sockets", arguments[0].partition(".")[0], ImportError)
    elif event in ("socket.bind", "socket.connect", "socket.sendto", "socket.sendmsg"):
        # A mapped socket names no other address.
        if isinstance(arguments[1], tuple) and arguments[1][0] != "127.0.0.1":
            refuse("bypasses-sockets", "a raw socket")


def hide_own_frames(error: BaseException) -> None:
    """A traceback then ends at the program's call, as it does without Lockstep."""
    entry = error.__traceback__
    while entry and entry.tb_next:
        if os.path.dirname(entry.tb_next.tb_frame.f_code.co_filename) == os.path.dirname(__file__):
            entry.tb_next = None
        entry = entry.tb_next


def is_beside_program(name: object) -> bool:
    return isinstance(name, str) and os.path.isfile(os.path.join(os.path.dirname(sys.argv[0]), name))


def report_crash(show: Any, error: BaseException, *arguments: Any) -> None:
    # Lockstep ends a run with this exception.
    if isinstance(error, KeyboardInterrupt):
        return
    hide_own_frames(error)
    show(*arguments)
    if PYTHON_2_ERROR.match(f"{type(error).__name__}: {error}"):
        ask("crash", cause="python-2", subject=type(error).__name__)
    elif isinstance(error, ModuleNotFoundError) and os.path.isdir(str(error.name)):
        ask("crash", cause="own-package", subject=str(error.name))
    elif isinstance(error, ModuleNotFoundError):
        ask("crash", cause="missing-module", subject=str(error.name))
    elif isinstance(error, FileNotFoundError) and is_beside_program(error.filename):
        ask("crash", cause="other-folder", subject=error.filename)
    elif not isinstance(error, SystemExit):
        ask(
            "crash",
            cause="refused" if isinstance(error, ConnectionRefusedError) else "crash",
            subject=type(error).__name__,
        )


def install() -> None:
    run_in_shell = os.system
    show_error = sys.excepthook
    show_thread_error = threading.excepthook
    show_ignored_error = sys.unraisablehook

    def system(command: str) -> int:
        """A refused command fails as it does for a user without the right to set the clock."""
        try:
            return run_in_shell(command)
        except Refusal:
            return 1

    os.system = system
    if hasattr(time, "clock_settime"):
        time.clock_settime = time.clock_settime_ns = lambda *_: refuse("sets-clock", "time.clock_settime")
    sys.excepthook = lambda *failure: report_crash(show_error, failure[1], *failure)
    threading.excepthook = lambda failure: report_crash(show_thread_error, failure.exc_value, failure)
    sys.unraisablehook = lambda failure: failure.exc_type is KeyboardInterrupt or show_ignored_error(failure)
    sys.addaudithook(audit)
