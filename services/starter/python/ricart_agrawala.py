"""Ricart and Agrawala's algorithm. TASK.md describes the task. Replace each TODO with your code."""

from lockstep import Node, run


class RicartAgrawala(Node):
    def __init__(self) -> None:
        self.lamport = 0  # The Lamport clock of this node.

    def on_want(self) -> None:
        """This node wants to enter the critical section."""
        print("TODO: ask every peer, and call enter() when all have replied")

    def on_message(self, peer: int, message: dict) -> None:
        """A message from `peer` has arrived."""
        print("TODO: reply to a request or defer it, or count a reply:", peer, message)

    def on_release(self) -> None:
        """This node has left the critical section."""
        print("TODO: send the deferred replies")

    def on_reset(self, peer: int) -> None:
        """`peer` has restarted, and has forgotten every request and reply."""
        print("TODO: forget what this peer sent, and repeat your request to it:", peer)


run(RicartAgrawala)
