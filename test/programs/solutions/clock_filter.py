"""NTP's clock filter. A client takes a burst of readings, trusts the one with the shortest round trip, and slews in small steps."""
from lockstep import Node, run

PERIOD = 4
BURST = 3
TIMEOUT = 0.2
SLEW_STEPS = 4


class ClockFilter(Node):
    def on_init(self):
        self.server, self.samples, self.steps = None, [], []

    def on_leader(self, leader):
        self.server, self.samples, self.steps = leader, [], []
        self.set_timer("burst", 0)

    def on_timer(self, name):
        if name == "burst" and self.server not in (None, self.id):
            self.samples = []
            for _ in range(BURST):
                self.send(self.server, "client", origin=self.clock)
            self.set_timer("filter", TIMEOUT)
            self.set_timer("burst", PERIOD)
        elif name == "filter" and self.samples:
            _, offset = min(self.samples)
            self.steps = [offset / SLEW_STEPS] * SLEW_STEPS
            self.set_timer("slew", 0)
        elif name == "slew" and self.steps:
            self.adjust(self.steps.pop())
            self.set_timer("slew", TIMEOUT)

    def on_message(self, peer, message):
        if message["type"] == "client":
            self.send(peer, "server", origin=message["origin"], time=self.clock)
        elif peer == self.server:
            delay = self.clock - message["origin"]
            self.samples.append((delay, message["time"] - message["origin"] - delay / 2))


run(ClockFilter)
