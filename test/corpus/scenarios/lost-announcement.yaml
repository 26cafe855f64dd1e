lockstep: 7
name: lost-announcement
nodes: [a, b, c, d]
election: ring
delay: 10ms
span: 4s
timeline: [2s elect a, "2.045s lose c:d 1 --for 100ms"]
