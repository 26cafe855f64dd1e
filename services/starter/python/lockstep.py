"""The Lockstep library for Python 3.9 or newer. It has no dependencies. You do not need to change this file.

Write a subclass of Node, give it the handlers that you need, and call run(YourClass). All times are in seconds.

    workload   handlers
    all        on_init()  on_message(peer, message)  on_timer(name)
    clock      on_leader(leader)
    election   on_elect()  on_suspect(peer)  on_trust(peer)  on_undelivered(peer, message)
    mutex      on_want()  on_release()  on_reset(peer)  on_suspect(peer)  on_trust(peer)

A handler runs to its end and never waits. No time passes while it runs. The output of print() appears in the trace. The module
`random` is seeded for each node, so you may use it in a handler.
"""

from __future__ import annotations

import builtins
import io
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

PROTOCOL = 1


class LockstepError(Exception):
    """The program did something that a node cannot do."""


class Node:
    """One node. A restart creates a new object, and only the value given to store() survives it."""

    id: int
    """The id of this node."""
    nodes: list[int]
    """The ids of all nodes, in ascending order."""
    peers: list[int]
    """The ids of the other nodes, in ascending order."""
    stored: Any
    """The last value given to store(), or None."""
    _program: Program

    @property
    def now(self) -> float:
        """Seconds since this node started. adjust() does not change it, so use it to measure durations."""
        return self._program.now

    @now.setter
    def now(self, _: float) -> None:
        raise LockstepError("self.now belongs to Lockstep. Choose another name for your variable.")

    @property
    def clock(self) -> float:
        """The time on this node's clock, in seconds. It may be wrong."""
        return self._program.clock

    @clock.setter
    def clock(self, _: float) -> None:
        raise LockstepError("self.clock belongs to Lockstep. Correct it with self.adjust(seconds). Give a Lamport clock another name.")

    def send(self, to: int, type: str | dict[str, Any], **fields: Any) -> None:
        """Sends a message: send(2, "request", time=4). To pass on a message, give it in place of the type: send(2, message).

        The fields travel as JSON. A tuple arrives as a list, and the keys of a dict arrive as strings.
        """
        message = {**type, **fields} if isinstance(type, dict) else {"type": type, **fields}
        _check_name("The type of a message", message.get("type"))
        self._program.act("send", to=self._program.check_node(to), message=message)

    def broadcast(self, type: str | dict[str, Any], **fields: Any) -> None:
        """Sends a message to every other node."""
        for peer in self.peers:
            self.send(peer, type, **fields)

    def set_timer(self, name: str, after: float) -> None:
        """Calls on_timer(name) once, after `after` seconds. It replaces a running timer of the same name."""
        _check_name("The name of a timer", name)
        self._program.act("set_timer", name=name, after=_microseconds("The delay of a timer", after))

    def cancel_timer(self, name: str) -> None:
        """Stops a timer. It does nothing if the timer is not running."""
        _check_name("The name of a timer", name)
        self._program.act("cancel_timer", name=name)

    def store(self, value: Any) -> None:
        """Persists a JSON value. After a restart, it is in self.stored."""
        self._program.act("store", value=value)
        self.stored = value

    def adjust(self, by: float, bound: float | None = None) -> None:
        """Clock: adds `by` seconds to the clock. `bound` claims that the clock is then within so many seconds of the leader's."""
        by = _microseconds("An adjustment", by, signed=True)
        self._program.act("adjust", by=by, bound=None if bound is None else _microseconds("A bound", bound))

    def follow(self, leader: int | None) -> None:
        """Election: names the leader. It may be this node, or None for nobody."""
        self._program.act("leader", id=None if leader is None else self._program.check_node(leader))

    def enter(self) -> None:
        """Mutex: enters the critical section. Call it once for each on_want()."""
        self._program.act("enter")


def run(kind: type[Node]) -> None:
    """Runs a node of this class until Lockstep ends it."""
    if not (isinstance(kind, type) and issubclass(kind, Node)):
        raise LockstepError("run() needs a subclass of Node, without brackets: run(Bully).")
    serve(Program(kind, sys._getframe(1).f_globals))


# The rest of this file speaks the line protocol.

# The inputs of each workload, and the fields of each input that become the arguments of its handler.
_COMMON = {"init": (), "message": ("peer", "message"), "timer": ("name",)}
_DETECTOR = {"suspect": ("peer",), "trust": ("peer",)}
_INPUTS = {
    "clock": {**_COMMON, "leader": ("id",)},
    "election": {**_COMMON, **_DETECTOR, "elect": (), "undelivered": ("peer", "message")},
    "mutex": {**_COMMON, **_DETECTOR, "want": (), "release": (), "reset": ("peer",)},
}

# Lockstep's limits for one step. The library checks them too, because only it can show the line of an endless loop.
_MAX_ACTIONS = 1000
_MAX_PRINTED = 256 * 1024
_EXCERPT = 2000


class _Printed(io.StringIO):
    """The text that one step prints."""

    taken = 0

    def write(self, text: str) -> int:
        if self.tell() > _MAX_PRINTED:
            raise LockstepError(f"One step printed more than {_MAX_PRINTED // 1024} kB. Look for an endless loop.")
        return super().write(text)

    def take_new(self) -> str:
        self.seek(self.taken)
        text = self.read()
        self.taken = self.tell()
        return text


class Program:
    """Turns each input line into a call of a handler, and the handler's actions into the answer."""

    def __init__(self, kind: type[Node], namespace: dict[str, Any]) -> None:
        self.kind = kind
        self.node = kind.__new__(kind)
        self.node._program = self
        self.now = self.clock = 0.0
        self.inputs: dict[str, tuple[str, ...]] = {}
        self.actions: list[str] = []
        self.action_count = 0
        self.printed = _Printed()
        self.seed = 0
        self.members: tuple[int, ...] = ()
        self.random_state: Any = None
        self.real_import = builtins.__import__
        self.replacements = _guards(namespace) + [(vars(builtins), "__import__", self.import_and_seed)]

    def handle_line(self, line: str) -> str:
        """Returns the answer to one line. If a handler raises an exception, describe() explains it."""
        event = _decode(line)
        self.now, self.clock = event["now"] / 1e6, event["clock"] / 1e6
        self.actions, self.action_count, self.printed = [], 0, _Printed()
        self.seed = event.get("seed", self.seed)
        # In a browser, all nodes share the modules. So each step installs its replacements, and takes them out again.
        replacements = self.replacements + [(vars(sys), "stdout", self.printed)]
        originals = [(scope, name, scope[name]) for scope, name, _ in replacements]
        for scope, name, replacement in replacements:
            scope[name] = replacement
        self.restore_random()
        try:
            self.dispatch(event)
        finally:
            for scope, name, original in originals:
                scope[name] = original
            if "random" in sys.modules:
                self.random_state = sys.modules["random"].getstate()
        self.log_printed()
        return '{"step":%d,"do":[%s]}' % (event["step"], ",".join(self.actions))

    def dispatch(self, event: dict[str, Any]) -> None:
        what = event["type"]
        if what == "init":
            self.start(event)
        if what not in self.inputs:
            return
        handler = getattr(self.node, "on_" + what, None)
        if handler is None:
            if what in ("message", "timer"):
                raise LockstepError(f"A {what} is due, but {self.kind.__name__} has no method on_{what}.")
            return
        result = handler(*[event[field] for field in self.inputs[what]])
        if type(result).__name__ in ("coroutine", "generator"):
            result.close()
            raise LockstepError(f"on_{what} must be a plain method, without async or yield. {_USE_A_TIMER}")

    def start(self, event: dict[str, Any]) -> None:
        if event["protocol"] != PROTOCOL:
            raise LockstepError(f"This library speaks protocol {PROTOCOL}, not {event['protocol']}. `lockstep new` writes a current one.")
        self.inputs = _INPUTS[event["workload"]]
        _check_handler_names(self.kind, list(self.inputs))
        node = self.node
        node.id, node.nodes, node.stored = event["id"], sorted(event["nodes"]), event["stored"]
        node.peers = [peer for peer in node.nodes if peer != node.id]
        self.members = tuple(node.nodes)
        self.kind.__init__(node)

    def act(self, type: str, **fields: Any) -> None:
        self.action_count += 1
        if self.action_count > _MAX_ACTIONS:
            raise LockstepError(f"One step has more than {_MAX_ACTIONS} actions. Look for an endless loop.")
        self.log_printed()
        # The action is encoded at once, so that a later change to a list does not change a message.
        self.actions.append(_encode({"type": type, **fields}))

    def log_printed(self) -> None:
        text = self.printed.take_new()
        if text:
            self.actions.append(_encode({"type": "log", "text": text.rstrip("\n")}))

    def check_node(self, id: Any) -> int:
        if isinstance(id, bool) or id not in self.members:
            raise LockstepError(f"{id!r} is not the id of a node. The ids are {list(self.members)}.")
        return int(id)

    def restore_random(self) -> None:
        random = sys.modules.get("random")
        if random and self.random_state:
            random.setstate(self.random_state)
        elif random:
            random.seed(self.seed)

    def import_and_seed(self, name: str, *arguments: Any, **keywords: Any) -> Any:
        """Seeds `random` if a handler imports it. The library does not import it, because most programs start faster without it."""
        was_loaded = "random" in sys.modules
        module = self.real_import(name, *arguments, **keywords)
        if not was_loaded:
            self.restore_random()
        return module

    def describe(self, error: BaseException) -> str:
        """Returns what the failed step printed, and the traceback without the lines of this library."""
        import traceback

        report = traceback.TracebackException.from_exception(error)
        report.stack[:] = [frame for frame in report.stack if frame.filename != run.__code__.co_filename]
        printed = self.printed.getvalue()[:_EXCERPT].rstrip("\n")
        return (printed + "\n" if printed else "") + "".join(report.format())


def serve(program: Program) -> None:
    """Answers each line of standard input. A host without standard input, such as a browser, replaces this function."""
    sys.addaudithook(_refuse_threads)
    for line in sys.stdin:
        if not line.strip():
            continue
        try:
            answer = program.handle_line(line)
        except (Exception, KeyboardInterrupt) as error:
            sys.stderr.write(program.describe(error))
            sys.exit(1)
        print(answer, flush=True)


# Mistakes that would make a run hang, or differ from the next.

_USE_A_TIMER = "A handler never waits: call self.set_timer(name, seconds), and continue in on_timer."
_USE_THE_NODES_TIME = "The real time differs from run to run: use self.clock for the time, and self.now for durations."
_REFUSED = {
    "sleep": _USE_A_TIMER,
    **{name + unit: _USE_THE_NODES_TIME for name in ("time", "monotonic", "perf_counter") for unit in ("", "_ns")},
}
_OTHER_NAMES = {"start": "init", "receive": "message", "recv": "message", "msg": "message", "timeout": "timer"}


def _guards(namespace: dict[str, Any]) -> list[tuple[dict[str, Any], str, Any]]:
    """Returns replacements for the functions that wait or read the real time, also for those that the program imported by name."""

    def guard(label: str, real: Callable[..., Any], advice: str) -> Callable[..., Any]:
        def guarded(*arguments: Any, **keywords: Any) -> Any:
            # Other modules, such as `logging` or a debugger, may still call the function.
            if sys._getframe(1).f_globals is namespace:
                raise LockstepError(f"A node cannot call {label}(). {advice}")
            return real(*arguments, **keywords)

        return guarded

    guards = [(vars(time), name, guard("time." + name, getattr(time, name), advice)) for name, advice in _REFUSED.items()]
    guards.append((vars(builtins), "input", guard("input", input, "Standard input belongs to Lockstep.")))
    imported = [(namespace, alias, guarded) for scope, name, guarded in guards for alias, value in namespace.items() if value is scope[name]]
    return guards + imported


def _refuse_threads(event: str, _: tuple[Any, ...]) -> None:
    if event.startswith("_thread.start_"):
        raise LockstepError(f"A node cannot start a thread. {_USE_A_TIMER}")


def _check_handler_names(kind: type[Node], inputs: list[str]) -> None:
    """Refuses a method whose name resembles that of a missing handler. Other methods, such as on_reply, are the program's own."""
    missing = [what for what in inputs if not hasattr(kind, "on_" + what)]
    for name in dir(kind):
        word = name.lower().replace("_", "")
        if not word.startswith("on") or (name.startswith("on_") and name[3:] in inputs):
            continue
        for what in missing:
            if _differ_by_one_letter(_OTHER_NAMES.get(word[2:], word[2:]), what):
                raise LockstepError(f"Lockstep never calls {kind.__name__}.{name}. Did you mean on_{what}?")


def _differ_by_one_letter(a: str, b: str) -> bool:
    """Tests whether two words are equal after at most one letter is removed from each."""

    def variants(word: str) -> set[str]:
        return {word[:i] + word[i + 1 :] for i in range(len(word) + 1)}

    return bool(variants(a) & variants(b))


def _check_name(subject: str, name: Any) -> None:
    if not (isinstance(name, str) and 1 <= len(name) <= 32):
        raise LockstepError(f"{subject} must be a string of 1 to 32 characters, not {name!r}.")


def _microseconds(subject: str, seconds: Any, signed: bool = False) -> int:
    if not (isinstance(seconds, (int, float)) and abs(seconds) < _INFINITY and (signed or seconds >= 0)):
        raise LockstepError(f"{subject} must be a number of seconds{'' if signed else ', zero or more'}, not {seconds!r}.")
    return round(seconds * 1e6)


# JSON. Lockstep starts hundreds of processes in one check, and importing `json` takes almost as long as starting Python. So the
# library uses the C part of that module directly, if it can.

_INFINITY = float("inf")


class _DecoderSettings:
    strict, object_hook, object_pairs_hook = True, None, None
    parse_int, parse_float, parse_constant = int, float, float


try:
    from _json import encode_basestring_ascii as _quote, make_scanner

    _scan = make_scanner(_DecoderSettings)
except (ImportError, AttributeError, TypeError):
    from json import JSONDecoder, dumps as _quote

    _scan = JSONDecoder().raw_decode


def _decode(line: str) -> Any:
    return _scan(line.strip(), 0)[0]


def _encode(value: Any) -> str:
    if value is None or isinstance(value, bool):
        return {None: "null", True: "true", False: "false"}[value]
    if isinstance(value, str):
        return _quote(value)
    if isinstance(value, int):
        return int.__repr__(value)
    if isinstance(value, float) and abs(value) < _INFINITY:
        return float.__repr__(value)
    if isinstance(value, (list, tuple)):
        return "[%s]" % ",".join(map(_encode, value))
    if isinstance(value, dict):
        keys = [_quote(key if isinstance(key, str) else _encode(key)) for key in value]
        return "{%s}" % ",".join(key + ":" + _encode(item) for key, item in zip(keys, value.values()))
    advice = " Turn a set into a list with sorted()." if isinstance(value, (set, frozenset)) else ""
    raise LockstepError(f"{value!r} is not JSON. Use None, booleans, finite numbers, strings, lists and dicts.{advice}")
