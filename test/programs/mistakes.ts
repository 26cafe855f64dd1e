/**
 * Programs for the lab sheet's four tasks, each a JavaScript solution with one ordinary mistake. `failed` lists the
 * stages that it fails, or is `all`, and `says` is what the first failure's hint must tell the student.
 */
import type { AssignmentName } from '../../shared/teaching/assignments/types.ts';

type Edit = readonly [text: string, replacement: string];

export interface Mistake {
  readonly assignment: AssignmentName;
  readonly name: string;
  readonly edits: readonly Edit[];
  readonly failed: string;
  readonly says: RegExp;
}

type Row = readonly [name: string, edits: readonly Edit[], failed: string, says: RegExp];
const mistakesOf = (assignment: AssignmentName, rows: readonly Row[]): readonly Mistake[] =>
  rows.map(([name, edits, failed, says]) => ({ assignment, name, edits, failed, says }));

export const mistakes: readonly Mistake[] = [
  ...mistakesOf('cristian', [
    [
      'misspells the type of the request',
      [["this.server, 'ask'", "this.server, 'request'"]],
      'all',
      /n3 received "request" from n2 \(.\), and has sent it nothing/,
    ],
    [
      'serves only node 1',
      [['this.server === this.id', 'this.id !== 1']],
      'all',
      /n2 has not adjusted.*received no message.*left out/,
    ],
    ['misspells the type of the reply', [["peer, 'time'", "peer, 'Time'"]], 'all', /arrived was "Time"/],
    [
      'sends the reply to the server itself',
      [["this.send(peer, 'time'", "this.send(this.server, 'time'"]],
      'all',
      /n3 received "ask" from n2 \(.\), and has sent it nothing/,
    ],
    [
      'gives the period in milliseconds',
      [['period = 2', 'period = 2000']],
      'drift lost-messages crashes',
      /timer "ask".*2000 s/,
    ],
    [
      'adjusts by the time, not by the difference',
      [[' - this.clock, oneWay + margin', ' - this.now']],
      'all',
      /the target time minus/,
    ],
    [
      'subtracts half the round trip',
      [['time + oneWay - this.clock, oneWay + margin', 'time - oneWay - this.clock']],
      'slow-links',
      /A message took 2\d.* ms.*left out, subtracted, or added twice/,
    ],
    ['never starts its timer', [['this.onTimer();', '']], 'all', /no node has sent a message/],
  ]),
  ...mistakesOf('berkeley', [
    [
      'misspells the type of the correction',
      [
        ["node, 'correction'", "node, 'adjust'"],
        ['else if (start', "else if (type === 'report' && start"],
      ],
      'all',
      /arrived was "adjust"/,
    ],
    [
      'misspells the type of the poll',
      [["broadcast('poll'", "broadcast('request'"]],
      'all',
      /it received was "request"/,
    ],
    [
      'never starts the timer for the average',
      [["this.setTimer('average', timeout);", '']],
      'all',
      /n3 gets answers.*"report"/,
    ],
    [
      'polls only once',
      [["this.setTimer('poll', period);", '']],
      'drift lost-messages crashes',
      /no timer has expired/,
    ],
    [
      'leaves the lowest node out',
      [['of offsets) this.send', 'of offsets) if (node > 1) this.send']],
      'all',
      /n1 has not adjusted.*"poll"/,
    ],
    [
      'swaps the sign of the correction',
      [['average - offset }', 'offset - average }']],
      'all',
      /moved it further away/,
    ],
    [
      'waits less than a round trip for the reports',
      [['timeout = 0.25', 'timeout = 0.025']],
      'slow-links',
      /it received was "poll"/,
    ],
  ]),
  ...mistakesOf('bully', [
    [
      'misspells the type of the answer',
      [["this.send(peer, 'ok')", "this.send(peer, 'OK')"]],
      'all',
      /n1 had received "OK" from n2 \(A\), but it still won/,
    ],
    [
      'misspells the type of the result',
      [["broadcast('coordinator')", "broadcast('leader')"]],
      'all',
      /n1 received "ok" .* and "leader" .* from n3/,
    ],
    [
      'accepts no leader below the old one',
      [["type === 'coordinator')", "type === 'coordinator' && peer >= this.leader)"]],
      'one-notices leader-dies restarts messages successor-dies',
      /n1 received .*"coordinator" \(.\) from n4/,
    ],
    [
      'sends the answer to itself',
      [["this.send(peer, 'ok')", "this.send(this.id, 'answer')"]],
      'all',
      /n2 received "election" from n1 \(A\), but sent it nothing/,
    ],
    ['waits 1 ms for an answer', [['ok: 0.1', 'ok: 0.001']], 'all', /waited only 1 ms.*30 ms/],
    [
      'gives its timeouts in milliseconds',
      [['ok: 0.1, coordinator: 0.5', 'ok: 100, coordinator: 500']],
      'all',
      /"time-out".*100 s/,
    ],
    [
      'asks the lower nodes',
      [['if (peer > this.id) this.send', 'if (peer < this.id) this.send']],
      'all',
      /asked no running node with a higher id/,
    ],
    [
      'tells only the next lower node',
      [["this.broadcast('coordinator')", "if (this.id > 1) this.send(this.id - 1, 'coordinator')"]],
      'all',
      /received "ok" \(.\) from n3, but has not followed n3/,
    ],
    [
      'does not stop its timer when it accepts a leader',
      [["this.cancelTimer('time-out');", '']],
      'start messages',
      /n1 sent the last message .* "time-out" expired/,
    ],
    [
      'does not start the election again',
      [['this.awaited = null;\n      this.onElect();', '']],
      'successor-dies',
      /"ok" from n2 \(.\), which is now down/,
    ],
    [
      'stays in its first election',
      [['this.leader = leader;\n    this.awaited = null;', 'this.leader = leader;']],
      'one-notices leader-dies restarts messages successor-dies',
      /did nothing when it was asked to start/,
    ],
    [
      'does not follow itself',
      [['this.follow(leader);', 'if (leader !== this.id) this.follow(leader);']],
      'all',
      /n3 does not follow itself/,
    ],
  ]),
  ...mistakesOf('ring', [
    [
      'does not add its id',
      [['{ type, visited: [...visited, this.id] }', '{ type, visited }']],
      'all',
      /election\(visited=\[1\]\) from n3/,
    ],
    ['elects the lowest id of the list', [['Math.max', 'Math.min']], 'all', /election\(visited=\[1,2,3\]\) from n3/],
    [
      'follows the sender of the result',
      [
        ['onMessage(_,', 'onMessage(peer,'],
        ['this.announce(winner, visited);', '{ this.announce(winner, visited); this.follow(peer); }'],
      ],
      'all',
      /n3 chose n2 \(.\) when it handled coordinator\(winner=3/,
    ],
    [
      'drops a message that was not delivered',
      [['this.sendAfter(peer, message);', '']],
      'one-notices leader-dies restarts messages',
      /"election" from n4, did not reach n5/,
    ],
    [
      'adds a node that is down to the list',
      [
        [
          'this.sendAfter(peer, message);',
          'this.sendAfter(peer, { ...message, visited: [...message.visited, peer] });',
        ],
      ],
      'one-notices leader-dies restarts messages',
      /n5 \(.\), which was already down.*visited=\[1,2,3,4,5\]/,
    ],
    [
      'never stops the result',
      [
        [
          "if (type === 'election') this.announce(Math.max(...visited), []);",
          "this.announce(type === 'election' ? Math.max(...visited) : winner, []);",
        ],
      ],
      'all',
      /sent the last message .* handled coordinator/,
    ],
    [
      'does not store the leader',
      [['this.leader = winner;', '']],
      'leader-dies restarts',
      /did nothing when it began to suspect/,
    ],
    [
      'calls follow only on the winner',
      [['this.follow(winner);', 'if (winner === this.id) this.follow(winner);']],
      'all',
      /n1 received .*"coordinator" \(.\) from n3/,
    ],
  ]),
];
