"""Bully without on_elect."""
from lockstep import Node, run


class Bully(Node):
    def __init__(self):
        self.leader = None
        self.electing = False

    def on_init(self) -> None:
        """This node has started or restarted."""
        self.start_election()

    def on_suspect(self, peer):
        if peer == self.leader:
            self.start_election()

    def on_message(self, peer, message):
        if message["type"] == "election":
            self.send(peer, "ok")
            self.start_election()
        elif message["type"] == "ok" and self.electing:
            self.cancel_timer("wait")
            self.set_timer("coordinator", 0.5)
        elif message["type"] == "coordinator" and peer < self.id:
            self.start_election()
        elif message["type"] == "coordinator":
            self.accept(peer)

    def on_timer(self, name):
        if name == "coordinator":
            self.electing = False
            self.start_election()
        else:
            print("no answer, so I win")
            self.accept(self.id)
            self.broadcast("coordinator")

    def start_election(self):
        if self.electing:
            return
        self.electing = True
        for peer in self.peers:
            if peer > self.id:
                self.send(peer, "election")
        self.set_timer("wait", 0.1)

    def accept(self, leader):
        self.leader = leader
        self.electing = False
        self.cancel_timer("wait")
        self.cancel_timer("coordinator")
        self.follow(leader)


run(Bully)
