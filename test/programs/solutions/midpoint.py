"""Convergence without a leader. Each node reads all other clocks, and moves to the midpoint of the earliest and the latest."""
import random

from lockstep import Node, run

PERIOD = 1.5
TIMEOUT = 0.06


class Midpoint(Node):
    def on_init(self):
        self.start, self.offsets = None, []
        self.set_timer("read", random.uniform(0, PERIOD))

    def on_timer(self, name):
        if name == "read":
            self.start, self.offsets = self.now, [0]
            self.broadcast("read", start=self.start)
            self.set_timer("move", TIMEOUT)
            self.set_timer("read", PERIOD)
        else:
            self.adjust((min(self.offsets) + max(self.offsets)) / 2)

    def on_message(self, peer, message):
        if message["type"] == "read":
            self.send(peer, "time", start=message["start"], time=self.clock)
        elif message["start"] == self.start:
            self.offsets.append(message["time"] + (self.now - self.start) / 2 - self.clock)


run(Midpoint)
