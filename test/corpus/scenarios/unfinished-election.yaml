lockstep: 7
name: unfinished-election
nodes: [a, b, c]
election: bully
span: 3.05s
timeline: [2s kill c, 3s kill b, 3s elect a]
