"""A correct program that prints its old time as the new one."""
from lockstep import Node, run


class Berkeley(Node):
    def __init__(self):
        self.leader = None
        self.diff = {}

    def on_leader(self, leader):
        self.leader = leader
        self.poll()

    def poll(self):
        if self.leader == self.id:
            self.diff = {}
            self.t0 = self.now
            self.broadcast("poll")
            self.set_timer("end", 1)

    def on_message(self, peer, message):
        if message["type"] == "poll":
            self.send(peer, "report", time=self.clock)
        elif message["type"] == "report":
            rtt = self.now - self.t0
            self.diff[peer] = message["time"] + rtt / 2 - self.clock
        elif message["type"] == "correct":
            self.adjust(message["by"])
            print("Synchronized time at the client is:", self.clock)

    def on_timer(self, name):
        if name == "end":
            avg = sum(self.diff.values()) / (len(self.diff) + 1)
            print("Average difference:", avg)
            for p in self.diff:
                self.send(p, "correct", by=avg - self.diff[p])
            self.adjust(avg)
            self.set_timer("next", 4)
        else:
            self.poll()


run(Berkeley)
