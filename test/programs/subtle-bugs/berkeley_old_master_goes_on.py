"""Berkeley whose replaced leader never stops its rounds."""
from lockstep import Node, run


class Berkeley(Node):
    def __init__(self):
        self.leader = None
        self.diffs = {}

    def on_leader(self, leader):
        self.leader = leader
        if leader == self.id:
            self.poll()

    def poll(self):
        self.diffs = {}
        self.sent = self.now
        self.broadcast("poll")
        self.set_timer("round", 5)
        self.set_timer("end", 0.5)

    def on_message(self, peer, message):
        if message["type"] == "poll":
            self.send(peer, "report", time=self.clock)
        elif message["type"] == "report":
            self.diffs[peer] = message["time"] + (self.now - self.sent) / 2 - self.clock
        elif message["type"] == "adjust":
            self.adjust(message["by"])

    def finish(self):
        avg = sum(self.diffs.values()) / (len(self.diffs) + 1)
        for p in self.diffs:
            self.send(p, "adjust", by=avg - self.diffs[p])
        self.adjust(avg)

    def on_timer(self, name):
        if name == "end":
            self.finish()
        else:
            self.poll()


run(Berkeley)
