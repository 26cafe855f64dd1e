"""Berkeley whose leader never adjusts its own clock."""
from lockstep import Node, run
class P(Node):
    def on_leader(self, leader):
        self.boss, self.asked = leader, None
        self.cancel_timer("silent")
        self.set_timer("round", 0.5)
    def on_timer(self, name):
        if self.boss != self.id:
            return
        if name == "round":
            self.set_timer("round", 10)
            self.todo, self.times = list(self.peers), {}
        self.next()
    def next(self):
        if self.todo:
            self.asked, self.since = self.todo.pop(0), self.now
            self.send(self.asked, "poll")
            self.set_timer("silent", 3)
            return
        self.asked = None
        self.cancel_timer("silent")
        mean = (self.clock + sum(self.times.values())) / (len(self.times) + 1)
        for p, t in self.times.items():
            self.send(p, "move", by=mean - t)
    def on_message(self, peer, m):
        if m["type"] == "poll":
            self.send(peer, "time", t=self.clock)
        elif m["type"] == "move":
            self.adjust(m["by"])
        elif peer == self.asked:
            self.times[peer] = m["t"] + (self.now - self.since) / 2
            self.next()
run(P)
