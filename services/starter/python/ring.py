"""The ring election. TASK.md describes the task. Replace each TODO with your code."""

from __future__ import annotations

from lockstep import Node, run


class Ring(Node):
    def __init__(self) -> None:
        self.leader: int | None = None  # The leader that this node knows.

    def on_init(self) -> None:
        """This node has started or restarted."""
        self.start_election()

    def on_elect(self) -> None:
        """Lockstep tells this node to start an election."""
        self.start_election()

    def on_suspect(self, peer: int) -> None:
        """The failure detector suspects that `peer` has crashed."""
        print("TODO: start an election if the leader has crashed:", peer)

    def on_message(self, peer: int, message: dict) -> None:
        """A message from `peer` has arrived."""
        print("TODO: pass the message on, and name the winner with follow():", peer, message)

    def on_undelivered(self, peer: int, message: dict) -> None:
        """A message did not reach `peer`."""
        print("TODO: try the node after this peer:", peer, message)

    def start_election(self) -> None:
        """Starts an election. This method is your own, not a handler."""
        print("TODO: send election to the next node, and name the winner with follow()")


run(Ring)
