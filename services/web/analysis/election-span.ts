/**
 * Finds the span of true time that an election took. The span is computed from the events, because the console reports an election only some time
 * after the election has ended.
 */
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import type { Events } from '../history/events.ts';
import type { Messages } from '../history/messages.ts';
import type { TimeSpan } from '../playback/viewport.ts';
import { familyOf } from '../styles/message-style.ts';

/** The longest pause inside an election, such as the wait for an answer that never comes. */
const maxPauseUs = 2_500_000;
/**
 * A message in transit can make a node start an election after another node has won. Within this time, such a start belongs to the same election. A
 * later start begins a new election.
 */
const lateStartUs = 150_000;

interface Election {
  readonly fromUs: number;
  toUs: number;
  winner?: unknown;
  /** A crash or a restart after the win ends the election. */
  isClosed?: boolean;
}

function findElections(events: readonly ConsoleEvent[]): readonly Election[] {
  const elections: Election[] = [];
  for (const { kind, node, leader, trueUs } of events) {
    const last = elections.at(-1);
    const open = last !== undefined && !last.isClosed && trueUs - last.toUs <= maxPauseUs ? last : undefined;
    const isWin = kind === 'election.elected' && leader === node;
    if (isWin || kind === 'election.started') {
      const election: Election = open && (open.winner === undefined || trueUs - open.toUs <= lateStartUs) ? open : { fromUs: trueUs, toUs: trueUs };
      if (election !== open) elections.push(election);
      election.toUs = trueUs;
      if (isWin) election.winner = node;
    } else if (open !== undefined && kind === 'election.elected' && leader === (open.winner ?? leader)) open.toUs = trueUs;
    else if (open?.winner !== undefined && /^node\.(?:started|stopped|silent)$/.test(kind)) open.isClosed = true;
  }
  return elections;
}

/** Returns the last election that began by `untilUs`, from its first event to the arrival of its last message. */
export function lastElectionSpan(
  { events, messages }: { readonly events: Events; readonly messages: Messages },
  untilUs: number,
): TimeSpan | undefined {
  const elections = findElections(events.between(0, Number.POSITIVE_INFINITY));
  const index = elections.findLastIndex(({ fromUs }) => fromUs <= untilUs);
  const election = elections[index];
  if (election === undefined) return undefined;
  // Messages can still arrive after the election's last event: answers, and an announcement that is completing its way round a ring.
  const limitUs = Math.min(election.toUs + lateStartUs, (elections[index + 1]?.fromUs ?? Number.POSITIVE_INFINITY) - 1);
  let { toUs } = election;
  for (const { kind, sentUs, delayUs, outcome } of messages.between(election.fromUs, limitUs))
    if (sentUs >= election.fromUs && sentUs <= toUs && outcome === 'received' && familyOf(kind) === 'election')
      toUs = Math.max(toUs, sentUs + delayUs);
  return { fromUs: election.fromUs, toUs };
}
