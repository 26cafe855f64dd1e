"""Follows the highest node, and counts its own starts in the stored value. It fails when it is asked to hold an election."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "prototype"))
from lockstep import Node, run


class Counter(Node):
    def on_init(self):
        self.store({"starts": (self.stored or {"starts": 0})["starts"] + 1})
        print("start", self.stored["starts"], "pid", os.getpid())
        self.broadcast("hello", starts=self.stored["starts"])
        self.follow(max(self.nodes))

    def on_elect(self):
        raise KeyError("no election here")


run(Counter)
