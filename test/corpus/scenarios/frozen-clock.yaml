lockstep: 7
name: frozen-clock
nodes: [a, b, c]
tuning: {drifts: large}
span: 9s
timeline: [3s freeze b]
