lockstep: 7
name: many-suspicions
nodes: 12
election: bully
span: 23s
timeline:
  - 1s partition 1/2,3,4,5,6,7,8,9,10,11,12
  - 2s kill 12 --for 1.2s
  - 4s kill 12 --for 1.2s
  - 6s kill 12 --for 1.2s
  - 8s kill 12 --for 1.2s
  - 10s kill 12 --for 1.2s
  - 12s kill 12 --for 1.2s
  - 14s kill 12 --for 1.2s
  - 16s kill 12 --for 1.2s
  - 18s kill 12 --for 1.2s
  - 20s kill 12 --for 1.2s
