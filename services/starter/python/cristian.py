"""Cristian's algorithm. TASK.md describes the task. Replace each TODO with your code."""

from __future__ import annotations

from lockstep import Node, run


class Cristian(Node):
    def __init__(self) -> None:
        self.leader: int | None = None  # The leader that this node knows.

    def on_leader(self, leader: int | None) -> None:
        """Lockstep's election has named a leader, or None for nobody."""
        self.leader = leader
        print("TODO: ask the leader for the time, and set a timer to ask again:", leader)

    def on_message(self, peer: int, message: dict) -> None:
        """A message from `peer` has arrived."""
        # adjust() returns the new time. self.clock is still the old one.
        #     new_clock = self.adjust(amount)
        #     print("Synchronised time:", new_clock)
        print("TODO: answer a request, or correct the clock with adjust():", peer, message)

    def on_timer(self, name: str) -> None:
        """A timer has expired."""
        print("TODO: ask the leader again:", name)


run(Cristian)
