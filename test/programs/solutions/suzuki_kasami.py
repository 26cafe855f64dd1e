"""Suzuki and Kasami's lock (1985). Requests are broadcast, and the token carries the queue."""
from lockstep import Node, run


class SuzukiKasami(Node):
    def on_init(self):
        self.requested = [0] * (max(self.nodes) + 1)
        self.token = {"served": list(self.requested), "queue": []} if self.id == self.nodes[0] else None
        self.inside = False

    def on_want(self):
        if self.token:
            self.go_inside()
        else:
            self.requested[self.id] += 1
            self.broadcast("request", number=self.requested[self.id])

    def on_message(self, peer, message):
        if message["type"] == "token":
            self.token = message["token"]
            self.go_inside()
        else:
            self.requested[peer] = max(self.requested[peer], message["number"])
            if self.token and not self.inside:
                self.pass_token()

    def on_release(self):
        self.inside = False
        self.token["served"][self.id] = self.requested[self.id]
        self.pass_token()

    def go_inside(self):
        self.inside = True
        self.enter()

    def pass_token(self):
        served, queue = self.token["served"], self.token["queue"]
        queue += [peer for peer in self.peers if self.requested[peer] > served[peer] and peer not in queue]
        if queue:
            self.send(queue.pop(0), "token", token=self.token)
            self.token = None


run(SuzukiKasami)
