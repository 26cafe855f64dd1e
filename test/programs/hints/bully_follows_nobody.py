"""Bully that gives up a crashed leader, and has no timeout after ok."""
from lockstep import Node, run
class P(Node):
    def on_init(self):
        self.boss, self.busy = None, False
        self.on_elect()
    def on_suspect(self, peer):
        if peer == self.boss:
            self.follow(None)
            self.on_elect()
    def on_elect(self):
        if not self.busy:
            self.busy = True
            for p in self.peers:
                if p > self.id:
                    self.send(p, "election")
            self.set_timer("wait", 0.1)
    def take(self, boss):
        self.boss, self.busy = boss, False
        self.cancel_timer("wait")
        self.follow(boss)
    def on_timer(self, name):
        self.take(self.id)
        self.broadcast("coordinator")
    def on_message(self, peer, m):
        if m["type"] == "election":
            self.send(peer, "ok")
            self.on_elect()
        elif m["type"] == "ok":
            self.cancel_timer("wait")
        else:
            self.take(peer)
run(P)
