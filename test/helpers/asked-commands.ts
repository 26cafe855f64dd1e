/** The commands that a release answered, and that now get a question because they have two meanings. */
export const askedCommands: readonly string[] = [
  'exercise berkeley --clocks 100,+5,-3',
  'exercise berkeley --clocks 100,104 --round-trip 0,8',
  'exercise cristian --round-trip 22,20 --server-time 500,500',
  'exercise cristian --t0 100,100 --t1 120,130 --server-time 300,305',
  'exercise mutex --requests 4->2',
];
