lockstep: 7
name: far-return
nodes: [{name: a, drift: 9000ppm}, {name: b, drift: -9000ppm}, {name: c}]
tuning: {drifts: large}
span: 80s
timeline: [70s kill a --for 2s]
