"""Lamport's lock (1978). Every node keeps the queue of all requests."""
from lockstep import Node, run


class Lamport(Node):
    def on_init(self):
        self.lamport = 0
        self.requests = {}
        self.latest = {peer: 0 for peer in self.peers}
        self.waiting = False

    def tick(self):
        self.lamport += 1
        return self.lamport

    def on_want(self):
        self.requests[self.id] = self.tick()
        self.waiting = True
        self.broadcast("request", time=self.lamport)
        self.enter_if_first()

    def on_release(self):
        del self.requests[self.id]
        self.broadcast("release", time=self.tick())

    def on_message(self, peer, message):
        self.latest[peer] = message["time"]
        self.lamport = max(self.lamport, message["time"])
        if message["type"] == "request":
            self.requests[peer] = message["time"]
            self.send(peer, "ack", time=self.tick())
        elif message["type"] == "release":
            del self.requests[peer]
        self.enter_if_first()

    def enter_if_first(self):
        if not self.waiting:
            return
        mine = self.requests[self.id]
        first = min((time, node) for node, time in self.requests.items())
        if first == (mine, self.id) and all(time > mine for time in self.latest.values()):
            self.waiting = False
            self.enter()


run(Lamport)
