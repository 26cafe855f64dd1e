"""Replaces Python's sockets. The program sees the addresses that it names, but each socket has a free port on loopback.

With a one-way delay d, connect() returns after 2d and accept() after 3d, as on a real network. So a listener has a
hidden second socket, its backlog. A client connects to that at 2d. At 3d it makes an empty connection to the listener
itself, which wakes accept() or select(). accept() then returns the next connection of the backlog.
"""

from __future__ import annotations

import _socket
import errno
import os
import select
import socket
import types
import weakref
from contextlib import closing, suppress
from functools import partial
from multiprocessing import reduction
from socket import AF_INET, AF_INET6, SOCK_DGRAM, SOCK_STREAM
from time import monotonic, sleep
from typing import Any, Callable, Iterator

from lockstep_delay import DELAY, RETRY_AFTER, halt_if_killed, post, queues, report_lateness
from lockstep_link import PlainSocket, ask

LOOPBACK = "127.0.0.1"
# A writable socket takes this many bytes without blocking.
PIECE = 16_384
MAX_WAITING_PIECES = 2_000
# The option that lets a socket share its address even while it listens. Windows has only SO_REUSEADDR.
REUSE_PORT = getattr(socket, "SO_REUSEPORT", socket.SO_REUSEADDR)
real_getaddrinfo = socket.getaddrinfo


def system_error(code: int) -> OSError:
    texts = {errno.ECONNREFUSED: "Connection refused", errno.EADDRINUSE: "Address already in use"}
    # Windows has no text for the codes of sockets.
    return OSError(code, texts.get(code) or os.strerror(code))


def look_up(host: str | bytes | None) -> str:
    """Stands in for DNS, whose queries would leave the computer."""
    address = ask("look-up", host=os.fsdecode(host or ""))
    if address is None:
        raise socket.gaierror(socket.EAI_NONAME, f"Lockstep does not look up {host}")
    return address


def read_address(address: tuple[Any, ...]) -> tuple[str, int]:
    if not isinstance(address, tuple) or len(address) < 2 or not isinstance(address[1], int):
        raise TypeError(f"an address must be a tuple of a host and an integer port, not {address!r}")
    if not 0 <= address[1] <= 65_535:
        raise OverflowError("port must be 0-65535")
    return look_up(address[0]), address[1]


class Wire(_socket.socket):
    """The system's socket behind a `Socket`. It stays open until everything is delivered."""

    name: tuple[str, int] | None = None
    peer: tuple[str, int] | None = None
    backlog: PlainSocket | None = None
    failure: OSError | None = None
    owner: int | None = None
    last_step: str | None = None
    reuse_options: frozenset[int] = frozenset()
    # The program has received again after a timeout, so it does not take a timeout for a failure.
    is_polled = False

    def __del__(self) -> None:
        self.detach()

    def ask(self, kind: str, **fields: object) -> Any:
        return ask(kind, protocol="tcp" if self.type == SOCK_STREAM else "udp", real=self.getsockname()[1], **fields)

    def claim(self, host: str, port: int) -> None:
        if self.owner is None:
            self.bind((LOOPBACK, 0))
            self.owner = os.getpid()
        if not self.ask("bind", host=host, port=port, isShared=bool(self.reuse_options)):
            raise system_error(errno.EADDRINUSE)
        self.name = (host, port or self.getsockname()[1])

    def ensure_name(self) -> None:
        if self.name is None:
            self.claim("0.0.0.0", 0)

    def recall_name(self) -> None:
        """A socket that is made from a number may be a copy of a bound one, perhaps of another process."""
        with suppress(OSError):
            if self.getpeername():
                return
        # Windows has no name for a socket that is not bound.
        with suppress(OSError):
            if original := self.ask("find"):
                self.name = (original["host"], original["port"])

    def recall_backlog(self) -> None:
        """A child process inherits the backlog with the listener, unless it gets only the numbers in `pass_fds`."""
        original = self.ask("find")
        with suppress(OSError):
            backlog = PlainSocket(fileno=socket.dup(original["backlogNumber"]))
            if backlog.getsockname() == (LOOPBACK, original["backlog"]):
                self.backlog = backlog
                return
        ask("note", cause="lost-listener", subject="")
        raise OSError(errno.EBADF, "Lockstep cannot pass a listening socket to this process")

    def route(self, host: str, port: int) -> list[dict[str, int]]:
        targets = self.ask("route", host=host, port=port)
        if targets is None:
            raise OSError(errno.EHOSTUNREACH, f"Lockstep sends nothing to {host}")
        return targets

    def shake_hands(self, address: tuple[Any, ...]) -> Iterator[float]:
        """Yields the seconds to wait between its steps."""
        began = monotonic()
        peer = read_address(address)
        self.ensure_name()
        if self.type == SOCK_STREAM:
            yield max(0, began + DELAY - monotonic())
            targets = self.route(*peer)
            yield max(0, began + 2 * DELAY - monotonic())
            if not targets:
                raise system_error(errno.ECONNREFUSED)
            halt_if_killed()
            with suppress(BlockingIOError):
                self.connect((LOOPBACK, targets[0]["backlog"]))
            select.select([], [self], [self])
            post(self, began + 2 * DELAY, partial(self.wake_listener, targets[0]["real"]))
            report_lateness(began + 2 * DELAY)
        self.peer = peer

    def wake_listener(self, port: int) -> None:
        with suppress(OSError), closing(_socket.socket()) as empty:
            empty.settimeout(1)
            empty.connect((LOOPBACK, port))

    def deliver(self, data: bytearray) -> bool:
        try:
            if select.select([], [self], [], 0)[1]:
                del data[: self.send(data, getattr(socket, "MSG_DONTWAIT", 0))]
        except BlockingIOError:
            pass
        except (OSError, ValueError) as error:
            self.failure = error if isinstance(error, OSError) else system_error(errno.EMFILE)
            return False
        return len(data) > 0

    def report_timeout(self, timeout: float) -> None:
        if not self.is_polled:
            ask("note", cause="short-timeout", subject=f"{timeout:g}")

    def post_call(self, sent_at: float, method: Any, *arguments: object) -> None:
        def call() -> None:
            with suppress(OSError):
                method(*arguments)

        halt_if_killed()
        post(self, sent_at, call)


# The module ssl makes a new socket object from the number of an old one.
wires: weakref.WeakValueDictionary[int, Wire] = weakref.WeakValueDictionary()


class Socket(PlainSocket):
    def __init__(self, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None) -> None:
        super().__init__(AF_INET if family == AF_INET6 else family, type, proto, fileno)
        known = None if fileno is None else wires.get(fileno)
        self._wire = wires[self.fileno()] = known or Wire(self.family, self.type, self.proto, self.fileno())
        if known and known.peer:
            ask("note", cause="not-delayed", subject="ssl")
        if fileno is not None and not known and self._is_mapped():
            self._wire.recall_name()

    def _open_wire(self) -> Wire:
        if self.fileno() == -1:
            raise system_error(errno.EBADF)
        return self._wire

    def _is_mapped(self) -> bool:
        return self.family == AF_INET and self.type in (SOCK_STREAM, SOCK_DGRAM)

    def setsockopt(self, level: int, option: int, *value: Any) -> None:
        # With the reuse options, two sockets could get one real port. Joining a multicast group would send a packet.
        if level == socket.SOL_SOCKET and option in (socket.SO_REUSEADDR, REUSE_PORT):
            others = self._wire.reuse_options - {option}
            self._wire.reuse_options = others | {option} if value[0] else others
        elif level not in (socket.IPPROTO_IP, socket.IPPROTO_IPV6):
            super().setsockopt(level, option, *value)

    def getsockname(self) -> Any:
        host, port = self._wire.name or (None, None)
        return (
            super().getsockname()
            if host is None
            else (LOOPBACK if host == "0.0.0.0" and self._wire.peer else host, port)
        )

    def getpeername(self) -> Any:
        return self._wire.peer or super().getpeername()

    def bind(self, address: Any) -> None:
        if not self._is_mapped():
            return super().bind(address)
        if self._wire.name:
            raise system_error(errno.EINVAL)
        self._open_wire().claim(*read_address(address))

    def listen(self, backlog: int = 0) -> None:
        wire = self._open_wire()
        if self._is_mapped():
            wire.ensure_name()
        super().listen(socket.SOMAXCONN)
        if self._is_mapped() and "backlog" not in wire.ask("find"):
            wire.backlog = PlainSocket()
            wire.backlog.set_inheritable(True)
            wire.backlog.bind((LOOPBACK, 0))
            wire.backlog.listen(socket.SOMAXCONN)
            wire.ask(
                "listen",
                backlog=wire.backlog.getsockname()[1],
                backlogNumber=wire.backlog.fileno(),
                isShared=REUSE_PORT in wire.reuse_options,
            )

    def accept(self) -> tuple[socket.socket, Any]:
        connection, address = super().accept()
        if self._wire.name is None:
            return connection, address
        connection.close()
        if self._wire.backlog is None:
            self._wire.recall_backlog()
        number, (_, real) = self._wire.backlog._accept()
        connection = Socket(AF_INET, SOCK_STREAM, self.proto, number)
        connection.settimeout(socket.getdefaulttimeout())
        connection._wire.name = self._wire.name
        connection._wire.peer = tuple(ask("name", protocol="tcp", real=real))
        return connection, connection._wire.peer

    def connect(self, address: Any) -> None:
        if not self._is_mapped():
            return super().connect(address)
        timeout = self.gettimeout()
        if self.type == SOCK_STREAM and timeout and timeout < 2 * DELAY:
            sleep(timeout)
            ask("note", cause="short-timeout", subject=f"{timeout:g}")
            raise socket.timeout("timed out")
        for seconds in self._open_wire().shake_hands(address):
            sleep(seconds)

    def connect_ex(self, address: Any) -> int:
        try:
            Socket.connect(self, address)
        except OSError as error:
            return error.errno or errno.EWOULDBLOCK
        return 0

    def send(self, data: Any, flags: int = 0) -> int:
        wire = self._open_wire()
        if wire.peer is None:
            return super().send(data, flags)
        if self.type == SOCK_DGRAM:
            return self.sendto(data, wire.peer)
        sent_at = monotonic()
        whole = memoryview(data).tobytes()
        while len(queues.get(wire, ())) > MAX_WAITING_PIECES:
            if self.gettimeout() == 0:
                raise system_error(errno.EWOULDBLOCK)
            if monotonic() > sent_at + (self.gettimeout() or float("inf")):
                raise socket.timeout("timed out")
            sleep(RETRY_AFTER)
        if wire.failure:
            raise OSError(*wire.failure.args)
        halt_if_killed()
        wire.last_step = "send"
        for start in range(0, len(whole), PIECE):
            post(wire, monotonic(), partial(wire.deliver, bytearray(whole[start : start + PIECE])))
        return len(whole)

    def sendall(self, data: Any, flags: int = 0) -> None:
        if self._wire.peer is None:
            return super().sendall(data, flags)
        Socket.send(self, data)

    def sendto(self, data: Any, *arguments: Any) -> int:
        if not self._is_mapped():
            return super().sendto(data, *arguments)
        if self.type == SOCK_STREAM:
            return self.send(data)
        sent_at = monotonic()
        wire = self._open_wire()
        datagram = memoryview(data).tobytes()
        if len(datagram) > 65_507:
            raise system_error(errno.EMSGSIZE)
        wire.ensure_name()
        wire.last_step = "send"
        for target in wire.route(*read_address(arguments[-1])):
            wire.post_call(sent_at, wire.sendto, datagram, (LOOPBACK, target["real"]))
        return len(datagram)

    if hasattr(PlainSocket, "sendmsg"):

        def sendmsg(self, buffers: Any, ancillary: Any = (), flags: int = 0, *address: Any) -> int:
            if not self._is_mapped():
                return super().sendmsg(buffers, ancillary, flags, *address)
            return self.sendto(b"".join(buffers), *address) if address else self.send(b"".join(buffers))

    sendfile = PlainSocket._sendfile_use_send

    def _receive(self, receive: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
        """Reports a program that sends, and gives up before a reply can arrive."""
        wire = self._wire
        step_before = wire.last_step
        wire.last_step = "receive"
        wire.is_polled |= step_before == "timeout"
        timeout = self.gettimeout()
        try:
            return receive(*arguments, **options)
        except socket.timeout:
            wire.last_step = "timeout"
            if step_before == "send" and timeout and timeout < 2 * DELAY:
                wire.post_call(monotonic(), wire.report_timeout, timeout)
            raise

    def recv(self, *arguments: Any) -> bytes:
        return self._receive(super().recv, *arguments)

    def recv_into(self, *arguments: Any, **options: Any) -> int:
        return self._receive(super().recv_into, *arguments, **options)

    def _name_sender(self, received: tuple[Any, Any]) -> tuple[Any, Any]:
        if not self._is_mapped() or self.type != SOCK_DGRAM:
            return received
        return received[0], tuple(ask("name", protocol="udp", real=received[1][1]))

    def recvfrom(self, *arguments: Any) -> tuple[bytes, Any]:
        return self._name_sender(self._receive(super().recvfrom, *arguments))

    def recvfrom_into(self, *arguments: Any) -> tuple[int, Any]:
        return self._name_sender(self._receive(super().recvfrom_into, *arguments))

    def shutdown(self, how: int) -> None:
        wire = self._open_wire()
        if wire.peer is None or how == socket.SHUT_RD:
            return super().shutdown(how)
        wire.post_call(monotonic(), wire.shutdown, how)

    def _real_close(self) -> None:
        if self.fileno() == -1:
            return
        wire = self._wire
        wires.pop(self.detach(), None)
        if wire.owner == os.getpid():
            wire.ask("close")
        if wire.backlog:
            wire.backlog.close()
        if wire.peer or wire in queues:
            wire.post_call(monotonic(), wire.close)
        else:
            wire.close()

    def __del__(self) -> None:
        # While Python exits, the connection to Lockstep may be gone.
        with suppress(Exception):
            self._real_close()


def pack_socket(sent: Socket) -> tuple[Any, ...]:
    """`multiprocessing` would give a spawned process only the system's socket, which has no delay."""
    wire = sent._wire
    return unpack_socket, (*reduction._reduce_socket(sent), wire.name, wire.peer, wire.backlog)


def unpack_socket(rebuild: Callable[..., Socket], arguments: Any, name: Any, peer: Any, backlog: Any) -> Socket:
    received = rebuild(*arguments)
    received._wire.name = name
    received._wire.peer = peer
    received._wire.backlog = backlog
    return received


def getaddrinfo(host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0) -> list[Any]:
    address = look_up(host if host or flags & socket.AI_PASSIVE else LOOPBACK)
    entries = real_getaddrinfo(LOOPBACK, port, AF_INET, type, proto, socket.AI_NUMERICHOST)
    return [(*entry[:4], (address, entry[4][1])) for entry in entries]


def adapt_asyncio() -> None:
    # Only now, because its classes must derive from `Socket`.
    import asyncio

    connect_unmapped = asyncio.SelectorEventLoop.sock_connect

    async def sock_connect(loop: Any, client: Any, address: Any) -> None:
        if client.family != AF_INET:
            return await connect_unmapped(loop, client, address)
        for seconds in client._wire.shake_hands(address):
            await asyncio.sleep(seconds)

    asyncio.SelectorEventLoop.sock_connect = sock_connect
    if os.name == "nt":
        # The default event loop of Windows does not call the methods of a socket.
        asyncio.ProactorEventLoop = asyncio.EventLoop = asyncio.SelectorEventLoop
        for policy in vars(asyncio.windows_events).values():
            if isinstance(policy, type) and hasattr(policy, "_loop_factory"):
                policy._loop_factory = asyncio.SelectorEventLoop


def install() -> None:
    # On Windows, a pair is made over TCP. It stays within one process, so it keeps the plain sockets.
    pair = socket.socketpair
    socket.socketpair = types.FunctionType(pair.__code__, dict(vars(socket)), pair.__name__, pair.__defaults__)
    socket.socket = Socket
    Socket.__module__ = Socket.__qualname__ = "socket"
    socket.getaddrinfo = getaddrinfo
    socket.gethostbyname = look_up
    socket.gethostbyname_ex = socket.gethostbyaddr = lambda host: (host, [], [look_up(host)])
    socket.getnameinfo = lambda address, flags: (address[0], str(address[1]))
    reduction.register(Socket, pack_socket)
    adapt_asyncio()
