"""Runs its arguments on a terminal of 30 rows and 120 columns, and copies what the terminal shows to the standard output.

Each line of the standard input is a JSON list: ["type", TEXT], ["block"], ["unblock"] or ["close"].
The standard error gets a line after each, and a last one when the program has ended.
"""

import fcntl
import json
import os
import select
import struct
import subprocess
import sys
import termios

window, terminal = os.openpty()
fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("4H", 30, 120, 0, 0))
mode = termios.tcgetattr(window)
program = subprocess.Popen(
    sys.argv[1:],
    stdin=terminal,
    stdout=terminal,
    stderr=terminal,
    start_new_session=True,
    preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0),
)
sources = [sys.stdin, window]


def report(**fields) -> None:
    print(json.dumps(fields), file=sys.stderr, flush=True)


def obey(verb: str, text: str = "") -> None:
    if verb == "type":
        os.write(window, text.encode())
    elif verb == "close":
        sources.remove(window)
        os.close(window)
    else:
        termios.tcflow(terminal, termios.TCOOFF if verb == "block" else termios.TCOON)
    report(done=verb)


report(pid=program.pid)
while program.poll() is None:
    ready = select.select(sources, [], [], 0.1)[0]
    if window in ready:
        os.write(1, os.read(window, 65536))
    if sys.stdin in ready:
        line = sys.stdin.readline()
        if line:
            obey(*json.loads(line))
        else:
            sources.remove(sys.stdin)
            program.terminate()
report(code=program.returncode, isRestored=window not in sources or termios.tcgetattr(window) == mode)
