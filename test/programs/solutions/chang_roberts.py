"""Chang and Roberts' election (1979). The ring skips nodes that are down, and an election without a result starts again."""
from lockstep import Node, run

TIMEOUT = 2


class ChangRoberts(Node):
    def on_init(self):
        self.leader = None
        self.on_elect()

    def on_suspect(self, peer):
        if peer == self.leader:
            self.on_elect()

    def on_timer(self, name):
        self.on_elect()

    def on_elect(self):
        self.take_part(self.id)

    def take_part(self, candidate):
        self.participant = True
        self.set_timer("result", TIMEOUT)
        self.send_after(self.id, {"type": "candidate", "id": candidate})

    def on_message(self, peer, message):
        id = message["id"]
        if id < self.id:
            if not self.participant:
                self.on_elect()
        elif message["type"] == "candidate" and id > self.id:
            self.take_part(id)
        elif message["type"] == "candidate" or id > self.id:
            self.leader, self.participant = id, False
            self.cancel_timer("result")
            self.follow(id)
            self.send_after(self.id, {"type": "elected", "id": id})

    def on_undelivered(self, peer, message):
        if peer == message["id"]:
            self.on_elect()
        else:
            self.send_after(peer, message)

    def send_after(self, node, message):
        self.send(next((id for id in self.nodes if id > node), self.nodes[0]), message)


run(ChangRoberts)
