"""An election by majority votes with random timeouts, as in Raft. It uses no failure detector, and any node may win."""
import random

from lockstep import Node, run

HEARTBEAT = 0.5


class Votes(Node):
    def on_init(self):
        self.term, self.voted_for = self.stored or (0, None)
        self.votes = None
        self.wait_for_leader()

    def wait_for_leader(self):
        self.cancel_timer("heartbeat")
        self.set_timer("silence", random.uniform(2 * HEARTBEAT, 4 * HEARTBEAT))

    def persist(self, term, voted_for):
        self.term, self.voted_for = term, voted_for
        self.store([term, voted_for])

    def on_elect(self):
        self.persist(self.term + 1, self.id)
        self.votes = {self.id}
        self.follow(None)
        self.wait_for_leader()
        self.broadcast("candidate", term=self.term)

    def on_timer(self, name):
        if name == "silence":
            self.on_elect()
        else:
            self.broadcast("heartbeat", term=self.term)
            self.set_timer("heartbeat", HEARTBEAT)

    def on_message(self, peer, message):
        if message["term"] < self.term:
            return
        if message["term"] > self.term:
            self.persist(message["term"], None)
            self.votes = None
            self.follow(None)
            self.wait_for_leader()
        if message["type"] == "heartbeat":
            self.votes = None
            self.follow(peer)
            self.wait_for_leader()
        elif message["type"] == "candidate" and self.voted_for is None:
            self.persist(self.term, peer)
            self.send(peer, "vote", term=self.term)
        elif message["type"] == "vote" and self.votes is not None:
            self.votes.add(peer)
            if len(self.votes) > len(self.nodes) / 2:
                self.votes = None
                self.follow(self.id)
                self.cancel_timer("silence")
                self.on_timer("heartbeat")


run(Votes)
