lockstep: 7
name: large-crowd
nodes: 13
mutex: {algorithm: lamport, think: off}
span: 4s
timeline:
  - 2s enter 1
  - 2s enter 2
  - 2s enter 3
  - 2s enter 4
  - 2s enter 5
  - 2s enter 6
  - 2s enter 7
  - 2s enter 8
  - 2s enter 9
  - 2s enter 10
  - 2s enter 11
  - 2s enter 12
  - 2s enter 13
