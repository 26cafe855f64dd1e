/** What a lesson's sheet has beyond the lesson itself. Text between backticks is a name or a command. */

export interface Discussion {
  /** The mistake that students are likely to make in the lesson's predictions. */
  readonly mistake: string;
  readonly questions: readonly (readonly [question: string, answer: string])[];
}

/** Keyed by the name of the lesson. */
export const discussions: Readonly<Record<string, Discussion>> = {
  asymmetry: {
    mistake: '"None of it": the fastest of many samples has the same bias.',
    questions: [
      [
        'Which measurement would show how long each direction of a round trip takes?',
        'None that uses only these two clocks. An offset of 10 ms on a symmetric path gives the same timestamps as no offset on this path. The nodes need a third source of time, such as GPS.',
      ],
      [
        'Would twice as many samples help?',
        'No. More samples remove random delays, but every sample has the same bias. Over a minute of this scenario, the mean error is 10.0 ms with 8 samples and 9.6 ms with 16.',
      ],
    ],
  },
  holdover: {
    mistake: '"The same bound": a bound is a promise, not a measurement.',
    questions: [
      [
        'Why does the bound grow at twice the maximum drift rate of one clock?',
        'The bound covers the difference between two clocks, and they may drift in opposite directions. The lesson assumes at most 50 ppm for each, so the bound grows by 0.1 ms a second.',
      ],
      [
        'What would be wrong with a bound that does not grow?',
        'The true error grows anyway, and sooner or later it exceeds the bound. `npx lockstep run no-widening` shows such a client: it violates `clock.bound`.',
      ],
    ],
  },
  jump: {
    mistake: '"Part of the way": true for the plain textbook mean.',
    questions: [
      [
        'How many clocks must agree before another one is left out of the average?',
        'A majority: three of five. If two of the five clocks jump, both are brought back. If no two clocks agree, none is left out. Try `npx lockstep scramble`.',
      ],
      [
        'What happens if three of five clocks are wrong by the same amount?',
        "They are the majority, so the two correct clocks are moved to them, even if one is the leader's. Berkeley's algorithm gives agreement, not the true time.",
      ],
    ],
  },
  frozen: {
    mistake: '"They slow down": true for the plain mean.',
    questions: [
      [
        'What would the plain mean do?',
        'It would pull the other clocks back in every round. Try `npx lockstep up --set AVERAGE=mean`: 20 seconds after the freeze, the other followers are almost a second behind.',
      ],
      [
        "What happens if the leader's own clock freezes?",
        'The leader abandons its rounds, so it corrects no clock. The other clocks keep running with their last corrections. Try `npx lockstep freeze master`.',
      ],
    ],
  },
  'logical-time': {
    mistake: 'A smaller Lamport timestamp seems to prove “happened before”, but the rule holds in only one direction.',
    questions: [
      [
        'Two events have the same Lamport timestamp. What do you know about them?',
        'They are concurrent. If one had happened before the other, its timestamp would be smaller. To put all events in one order, nodes compare the timestamps first and then their ids.',
      ],
      [
        'Vector clocks show more than Lamport clocks. Why do many algorithms still use Lamport clocks?',
        'A Lamport timestamp is one number, but a vector has one for each node, in every message. An algorithm such as Ricart-Agrawala needs only an order on which all nodes agree.',
      ],
    ],
  },
  leader: {
    mistake: 'The node that notices first starts the election, but need not win.',
    questions: [
      [
        'Which takes longer: noticing the crash, or the election?',
        'In the simulated lesson, noticing takes 0.9 s of missing heartbeats, and the election takes 0.1 s. A killed process is noticed sooner, because its connections close.',
      ],
      [
        'Does the crash of `kmc` start an election?',
        'No. The members start an election when they suspect the leader, and the leader is still there.',
      ],
    ],
  },
  pause: {
    mistake: '"master": it is alive, but no other node can know that.',
    questions: [
      [
        'What happens if the pause lasts half a second?',
        'Nothing. The pause is shorter than the timeout, so no node suspects `master`. Try `npx lockstep pause master --for 500ms`.',
      ],
      [
        'Would a longer timeout solve the problem?',
        'No. A pause can always be longer, and every real crash would be noticed later. A program must stay safe despite a false suspicion: see the lesson “A write after the lease”.',
      ],
    ],
  },
  bully: {
    mistake: 'Too few: p6 to p9 start their own elections.',
    questions: [
      [
        'Which node must notice the crash for the election to take the fewest messages?',
        '`p9`. Its only ELECTION goes to `p10` and is lost, so only the 8 COORDINATOR messages are delivered.',
      ],
      [
        'How many messages are delivered if all nodes notice at the same time?',
        '80: 36 ELECTION, 36 OK and 8 COORDINATOR. Ten more go to `p10`. The count is the same if only `p1` notices.',
      ],
    ],
  },
  ring: {
    mistake: '"5 messages": the second lap is forgotten.',
    questions: [
      [
        'How many messages does an election take with n running nodes?',
        '2n are delivered. On each lap, one more is sent to each crashed node that is not yet suspected.',
      ],
      [
        'What happens if two nodes notice at the same time?',
        'Two lists circulate. Both collect the same ids, so both name the same leader. With `p2` and `p5` as initiators, 20 messages are delivered.',
      ],
    ],
  },
  worst: {
    mistake: 'Too few: every node asks all higher nodes.',
    questions: [
      [
        'What is the best case?',
        '`master` starts the election. It has no higher node to ask, so it sends only 4 COORDINATOR messages.',
      ],
      [
        'Are the ring algorithms cheaper?',
        'With one initiator, yes: `chang-roberts` takes 3n − 1 = 14 messages if `kmc` starts. If all five nodes start, `ring` takes 2n² = 50. Switch with `npx lockstep switch --election chang-roberts`, and take the lesson again.',
      ],
    ],
  },
  split: {
    mistake: '"One": Bully does not count votes.',
    questions: [
      [
        'Could the two sides find out that there are two leaders?',
        'Not during the partition, because no message crosses it. Each side receives exactly what it would receive if the other side had crashed. But a side can count its own members: see the lesson “Elections with a majority”.',
      ],
      [
        'What may a leader safely do without a majority?',
        'Only things that do no harm if a second leader does them too, such as synchronising the clocks of its side. It must not grant a lock on a shared resource, unless the resource checks fencing tokens.',
      ],
    ],
  },
  majority: {
    mistake: '"None": three of five are still a majority.',
    questions: [
      [
        'Why can there never be two leaders?',
        'Any two majorities share a member, and that member votes for only one node until its vote expires. The old leader steps down before that time.',
      ],
      [
        'What happens if three of the five members crash?',
        'The leader steps down, and no node can win. Safe mode would rather have no leader than two.',
      ],
    ],
  },
  crowd: {
    mistake: '"The longest hold time": true only without a lock.',
    questions: [
      [
        'Why does an entry take 2.4 messages on average?',
        'A follower needs three: request, grant and release. The coordinator needs none. Five entries take 12 messages.',
      ],
      [
        'What happens if the coordinator crashes?',
        'The members elect another one. It waits until every lease must have expired, then grants the lock again. `npx lockstep run coordinator-killed` shows this.',
      ],
    ],
  },
  token: {
    mistake: '"p5, which asked first": the token does not know who has asked.',
    questions: [
      [
        'How many messages does an entry cost if every node wants to enter, and how many if only one does?',
        'One if every node wants to enter. Otherwise there is no upper limit, because the token also travels while no node wants it.',
      ],
      [
        'What happens if the node with the token is only cut off by a partition?',
        'The leader on the other side cannot tell that from a crash and creates a second token. Two nodes can then be inside at once.',
      ],
    ],
  },
  permission: {
    mistake: '"4": the replies count too. "kmc": the id only breaks ties.',
    questions: [
      [
        'Which of the nine locks needs the fewest messages at light load, and which at heavy load?',
        'At light load, the two central locks: about 2.4 messages per entry with five members. `raymond` is close, with about 2.8. At heavy load, `token-ring`: one message per entry. At light load it is the most expensive lock, because its token keeps travelling.',
      ],
      [
        'Which locks survive the crash of any one node?',
        '`central` and `central-lease` get a new coordinator from the election. For `token-ring` and `suzuki-kasami`, the leader creates a new token if necessary. `lamport` and `ricart-agrawala` block every node. `roucairol-carvalho`, `maekawa` and `raymond` block the nodes that depend on the crashed one.',
      ],
    ],
  },
  lease: {
    mistake: '"It is accepted": true without fencing tokens.',
    questions: [
      [
        "Could the node check its lease before it writes and be safe without the ledger's check?",
        'No. The pause can fall between the check and the write, or the network can delay the write. Only the resource can check at the moment of the write. `npx lockstep run holder-paused-unfenced` shows the lost update.',
      ],
      [
        'Where does one of your own programs write without a fencing token?',
        'Answers will vary. Look for a lock with a timeout that protects a file, a database row or a call to another service. The resource needs a condition on the write, such as a version number.',
      ],
    ],
  },
};
