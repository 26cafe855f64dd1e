"""Runs the line in console-line.txt in a console of its own, and presses Ctrl-C there when console-control-c appears."""

import ctypes
import os
import subprocess
import sys
import threading
import time

with open("console-line.txt", encoding="utf-8") as file:
    child = subprocess.Popen(
        file.read(),
        shell=True,
        creationflags=subprocess.CREATE_NO_WINDOW,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )


def press_control_c() -> None:
    """Wine sends the event only to the sender's process group, so the child's parent must send it."""
    while not os.path.exists("console-control-c"):
        time.sleep(0.2)
    os.remove("console-control-c")
    kernel = ctypes.windll.kernel32
    kernel.FreeConsole()
    if not (kernel.AttachConsole(child.pid) and kernel.SetConsoleCtrlHandler(None, 1) and kernel.GenerateConsoleCtrlEvent(0, 0)):
        os.write(1, b"Ctrl-C could not be sent\n")


threading.Thread(target=press_control_c, daemon=True).start()
for line in child.stdout:
    os.write(1, line)
sys.exit(child.wait())
