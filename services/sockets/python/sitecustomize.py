"""Makes a Python process one computer of `lockstep sockets`, with its own clock and a slow network.

Python imports this file before the student's program, because its folder is on PYTHONPATH. So the program starts as
it always does, and the Python processes that it starts get the same clock and network.
"""

import os
import sys
from importlib import machinery, util


def run_hidden_sitecustomize() -> None:
    """Debian and Homebrew have a file of this name too, which may add the folders of installed packages."""
    spec = machinery.PathFinder.find_spec("sitecustomize", [p for p in sys.path if p != os.path.dirname(__file__)])
    if spec and spec.loader:
        spec.loader.exec_module(util.module_from_spec(spec))


if "LOCKSTEP_SOCKETS" in os.environ:
    try:
        import lockstep_clock
        import lockstep_delay
        import lockstep_guards
        import lockstep_link
        import lockstep_network
        import lockstep_stop

        for part in (lockstep_clock, lockstep_delay, lockstep_network, lockstep_guards, lockstep_stop, lockstep_link):
            part.install()
    except Exception as error:
        # Python would only warn, and run the program with the real network.
        print(f"Lockstep cannot prepare this Python: {error!r}. Choose another with --python.", file=sys.stderr)
        os._exit(1)
    run_hidden_sitecustomize()
