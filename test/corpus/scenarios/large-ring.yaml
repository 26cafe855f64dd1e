lockstep: 7
name: large-ring
nodes: 48
election: hirschberg-sinclair
span: 1.5s
