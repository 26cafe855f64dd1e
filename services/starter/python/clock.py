"""Clock synchronisation by any algorithm. TASK.md describes the task. Replace each TODO with your code."""

from __future__ import annotations

from lockstep import Node, run


class Clock(Node):
    def on_init(self) -> None:
        """This node has started or restarted."""
        print("TODO: start to compare this clock with the others")

    def on_leader(self, leader: int | None) -> None:
        """Lockstep's election has named a leader, or None for nobody."""
        print("TODO: use the leader, if your algorithm needs one:", leader)

    def on_message(self, peer: int, message: dict) -> None:
        """A message from `peer` has arrived."""
        print("TODO: answer, or correct the clock with adjust():", peer, message)

    def on_timer(self, name: str) -> None:
        """A timer has expired."""
        print("TODO: compare the clocks again:", name)


run(Clock)
