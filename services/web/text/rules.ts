/** What each rule of the checkers demands, in a sentence, and whose promise it is. */
interface Rule {
  readonly demands: string;
  readonly source: string;
}

export const rules: Readonly<Record<string, Rule>> = {
  'clock.bound': {
    demands: 'What a node claims of its offset is true at every instant: it is wrong by no more than its bound.',
    source: 'Cristian 1989',
  },
  'clock.steady': {
    demands: 'The narrower claim of a node is true at every instant, as long as its crystal and that of its leader keep their rates.',
    source: 'after Huygens, Geng et al. 2018',
  },
  'clock.monotonic': { demands: 'No clock goes back, apart from steps that its node tells of.', source: 'Gusella and Zatti 1989' },
  'clock.progress': { demands: 'Every running follower is corrected at least once in five periods.', source: 'after Cristian 1989' },
  'berkeley.average': { demands: 'No round carries the group out of the range of its sound clocks.', source: 'Gusella and Zatti 1989' },
  'detector.suspicions': {
    demands: 'Once all is quiet, who has crashed is suspected by everybody, and who lives by nobody.',
    source: 'Chandra and Toueg 1996',
  },
  'election.one-leader': { demands: 'No two believe that they lead for longer than an election takes.', source: 'Garcia-Molina 1982' },
  'election.one-lease': { demands: 'At no instant do two hold the lease of a majority.', source: 'Gray and Cheriton 1989' },
  'election.one-per-term': { demands: 'Each term has one leader.', source: 'Ongaro and Ousterhout 2014' },
  'election.term-order': { demands: 'No process goes back to an older term.', source: 'Ongaro and Ousterhout 2014' },
  'election.no-stale-command': {
    demands: 'Nobody obeys a command of an older term than the newest that it accepted.',
    source: 'Ongaro and Ousterhout 2014',
  },
  'election.agreement': {
    demands: 'Once all is quiet, all who live follow one leader: the highest who lives, except that of timed’s elections any may lead.',
    source: 'Garcia-Molina 1982',
  },
  'election.calm': { demands: 'Nobody calls for elections again and again.', source: 'Garcia-Molina 1982' },
  'election.counts': { demands: 'An election takes as many messages as its closed form says.', source: 'Garcia-Molina 1982' },
  'ring.winner': { demands: 'An election has one outcome: the highest who took part.', source: 'Chang and Roberts 1979' },
  'ring.hops': { demands: 'No message goes round for ever.', source: 'Chang and Roberts 1979' },
  'mutex.exclusion': { demands: 'No two are inside at once, in true time.', source: 'Dijkstra 1965' },
  'mutex.progress': { demands: 'Who wants to enter does, as long as everybody lives whose word it needs.', source: 'Dijkstra 1965' },
  'mutex.entries': { demands: 'Who enters has asked to, and who leaves was inside.', source: 'Dijkstra 1965' },
  'mutex.order': { demands: 'Processes enter in the order of their requests, by Lamport time.', source: 'Lamport 1978' },
  'mutex.bypass': { demands: 'Others enter only so often while one waits.', source: 'Suzuki and Kasami 1985' },
  'mutex.votes': { demands: 'An arbiter lets one in at a time, and nobody waits in a circle for long.', source: 'Maekawa 1985' },
  'mutex.census': { demands: 'There is one token in each epoch, held or on its way.', source: 'Suzuki and Kasami 1985' },
  'mutex.counts': { demands: 'An entry takes as many messages as the closed form of its lock says.', source: 'Ricart and Agrawala 1981' },
  'mutex.fencing': { demands: 'The ledger takes no write with a lower token than one that it has seen.', source: 'Kleppmann 2016' },
  'ledger.value': { demands: 'The ledger counts the sections: no update is lost.', source: 'Kleppmann 2016' },
};
