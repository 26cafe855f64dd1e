lockstep: 7
name: late-report
nodes: [a, b, c]
tuning: {drifts: large}
span: 9s
timeline: [2s delay a:c constant:300ms]
