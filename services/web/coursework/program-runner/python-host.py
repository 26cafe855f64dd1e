"""Runs many nodes in one interpreter. Each start of a node gets its own copy of the program's module and of the library."""

import io
import linecache
import logging
import sys
import traceback
import types


class Started(BaseException):
    """Ends the file's top level in run(), which never returns under `lockstep check` either."""


class Stream(io.StringIO):
    """Stands for a standard stream."""

    def reconfigure(self, **settings):
        """Programs for Windows set the encoding. This stream holds text, so it needs none."""


def compile_file(name, text):
    # Tracebacks read the text of a line from this cache.
    linecache.cache[name] = (len(text), None, text.splitlines(True), name)
    return compile(text, name, "exec")


def explain_limit(error):
    """Returns a sentence if the error comes from something that Python lacks in a browser."""
    is_missing = isinstance(error, ModuleNotFoundError)
    if type(error).__name__ == "ZoneInfoNotFoundError" or (is_missing and error.name == "tzdata"):
        return "In the browser, Python has no named time zones, only fixed ones such as timezone(timedelta(hours=2))."
    if is_missing:
        return (
            f"ModuleNotFoundError: No module named {error.name!r}\n"
            "In the browser, Python has only its standard library. "
            "A program needs no sockets or threads: Lockstep calls its handlers, as in the skeleton."
        )
    return None


class Process:
    """One start of a node."""

    def __init__(self, load):
        self.load = load
        self.modules = {name: types.ModuleType(name) for name in ("lockstep", "__main__")}
        self.program = None
        # A logger keeps the stream that it was given, so all steps use the same one.
        self.output = Stream()
        # With shared loggers, each start of a node would add its handlers to those of all earlier starts.
        self.loggers = logging.Manager(logging.RootLogger(logging.WARNING))

    def ask(self, line):
        """Returns the outcome ("answer", "crashed" or "never ran"), the answer, and the other output."""
        output = self.output
        output.seek(0)
        output.truncate()
        logging.root = logging.Logger.root = self.loggers.root
        logging.Logger.manager = self.loggers
        originals = sys.stdin, sys.stdout, sys.stderr
        sys.stdin, sys.stdout, sys.stderr = Stream(), output, output
        sys.modules.update(self.modules)
        try:
            if self.program is None:
                self.start()
            if self.program is None:
                return "never ran", "", output.getvalue()
            return "answer", self.program.handle_line(line), output.getvalue()
        except BaseException as error:
            return "crashed", "", output.getvalue() + self.describe(error)
        finally:
            sys.stdin, sys.stdout, sys.stderr = originals

    def start(self):
        library, main = self.load()
        exec(library, vars(self.modules["lockstep"]))
        self.modules["lockstep"].serve = self.serve
        # A new process has no seed until its first step, so the top level must not inherit another node's.
        if "random" in sys.modules:
            sys.modules["random"].seed()
        try:
            exec(main, vars(self.modules["__main__"]))
        except Started:
            pass

    def serve(self, program):
        self.program = program
        raise Started

    def describe(self, error):
        limit = explain_limit(error)
        if limit:
            _, main = self.load()
            frames = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename == main.co_filename]
            return "".join(traceback.format_list(frames[-1:])) + limit
        while error.__traceback__ and error.__traceback__.tb_frame.f_globals is globals():
            error.__traceback__ = error.__traceback__.tb_next
        return self.program.describe(error) if self.program else "".join(traceback.format_exception(error))


def launcher(library_name, library_text, main_name, main_text):
    """Returns a function that starts a node and returns its `ask`."""
    compiled = []

    def load():
        if not compiled:
            compiled.extend([compile_file(library_name, library_text), compile_file(main_name, main_text)])
        return compiled

    return lambda: Process(load).ask
