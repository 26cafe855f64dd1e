"""Mutual exclusion by any algorithm. TASK.md describes the task. Replace each TODO with your code."""

from lockstep import Node, run


class Mutex(Node):
    def on_want(self) -> None:
        """This node wants to enter the critical section."""
        print("TODO: get permission, then call enter()")

    def on_message(self, peer: int, message: dict) -> None:
        """A message from `peer` has arrived."""
        print("TODO: handle the message:", peer, message)

    def on_release(self) -> None:
        """This node has left the critical section."""
        print("TODO: let the next node enter")


run(Mutex)
