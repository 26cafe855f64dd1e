/**
 * How each event is said. The web UI, the summary of `run` and `replay`, and a node's log choose their events, and take
 * the words from here. Scripts search the logs, so reword a `text` that a node logs only if it is wrong.
 */

import { displayNameOf, fullNameOf } from '../../core/message-names.ts';
import { isSilent } from '../../core/node-state.ts';
import { describeClockReason } from '../../core/offset.ts';
import { compareTerms, compareTokens, describeToken, type FencingToken, type NodeId } from '../../core/protocol.ts';
import { decodeReason } from '../../core/reasons.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { Duration } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../history.ts';
import { formatChoice } from '../node/switch-arguments.ts';
import { createGrammar, type Grammar, type Style } from './grammar.ts';
import { describeReason, readingFailures } from './reasons.ts';
import { averageNameOf, listCounted } from './round.ts';
import { syncStatusWords } from './sync-status.ts';

export type Tone = 'plain' | 'good' | 'warn' | 'bad';

export interface EventSentence {
  /** The whole sentence, which ends with the reason. */
  readonly text: string;
  /** For a summary: without the details. */
  readonly brief: string;
  readonly reason: string | undefined;
  readonly tone: Tone;
}

/** The kinds of event that have no sentence. Any other kind must have one, or `describers` does not compile. */
type Unsaid =
  | `message.${string}`
  | `${string}.${'sampled' | 'ignored'}`
  | `clock.${'line' | 'fitted'}`
  | 'berkeley.round-started'
  | 'cristian.compared'
  | 'election.lease'
  | 'ledger.recovered'
  | 'mutex.refused'
  | 'node.opened'
  | 'transaction.stamped';

/** The fields of the console's notes. */
interface Notes {
  readonly 'command.result': {
    readonly node: NodeId;
    readonly verb: string;
    readonly ok: boolean;
    readonly error?: string;
  };
  readonly 'node.silent': { readonly state?: unknown };
  readonly 'node.heard': unknown;
}

/** The field that `Reclaims` adds. */
interface Explained {
  readonly 'mutex.reclaimed': { readonly hasRestarted?: boolean };
}

type Fields = { readonly [K in Exclude<HistoryEvent['kind'], Unsaid>]: EventOf<K> } & Notes & Explained;
export type SaidKind = keyof Fields;

const say = (
  tone: Tone,
  clause: string,
  { reason, brief = clause }: { readonly reason?: string | undefined; readonly brief?: string } = {},
): EventSentence => ({ text: reason ? `${clause}: ${reason}` : clause, brief, reason, tone });

const sayWithDetail = (tone: Tone, brief: string, detail: string): EventSentence =>
  say(tone, `${brief}${detail}`, { brief });

const reasonOf = ({ why }: { readonly why: string }, g: Grammar): string => describeReason(decodeReason(why), g.nameOf);

const nameToken = (token: FencingToken | null): string => (token ? `token ${describeToken(token)}` : 'no token');

/**
 * The ledger compares more than the two numbers of a token, so a rejected token can look like the newer one. The lock's
 * generation comes first. Then come the terms, and if they have the same number, their leaders decide.
 */
function nameHighestToken(
  { token, highest }: Readonly<Record<'token' | 'highest', FencingToken | null>>,
  g: Grammar,
): string {
  const name = nameToken(highest);
  if (!token || !highest) return name;
  if (compareTokens(token, highest) >= 0)
    return `${name} (it counts as newer, because it is from a switched or restarted lock)`;
  const isLaterTerm = compareTerms(highest.term, token.term) > 0;
  if (token.term.number !== highest.term.number || !isLaterTerm) return name;
  const { number, node } = highest.term;
  const older = node === token.term.node ? 'before its restart' : `of ${g.nameOf(token.term.node)}`;
  return `${name} (term ${number} of ${g.nameOf(node)} counts as newer than term ${number} ${older})`;
}

const describeCrash = (g: Grammar): EventSentence => say('bad', g.does('crash'));

const describeCorrection = (
  { by, how }: { readonly by: Duration; readonly how: 'step' | 'slew' },
  g: Grammar,
  ending = '',
): EventSentence =>
  say(how === 'step' ? 'warn' : 'plain', `${g.does(how)} its clock by ${g.formatSigned(by)}${ending}`);

function describeClockFault(e: EventOf<'clock.fault'>, g: Grammar): EventSentence {
  const clock = `${g.possessive} clock`;
  switch (e.fault) {
    case 'step':
      return say('bad', `${clock} ${g.conjugate('jump')} by ${g.formatSigned(e.by)}`);
    case 'drift':
      return say('bad', `${clock} runs ${Math.abs(e.rate)} ppm ${e.rate < 0 ? 'slow' : 'fast'} from now on`);
    case 'freeze':
      return say('bad', `${clock} is frozen`);
    case 'thaw':
      return say('good', `${clock} runs again from its frozen time`);
    case 'wander':
      return say('bad', `${clock} wanders: its rate changes by about ${e.deviation} ppm each second`);
    case 'strobe':
      return say('bad', `${clock} repeatedly jumps by ${g.formatSigned(e.by)} and back`);
    case 'sine':
      return say(
        'bad',
        `${clock} runs fast and slow in turn, by up to ${e.amplitude} ppm, with a period of ${g.formatSpan(e.period)}`,
      );
    case 'flip':
      return say(
        'bad',
        `${clock} ${g.conjugate('jump')} by ${g.formatSpan((2 ** e.bit) as Duration)}: bit ${e.bit} flipped`,
      );
    case 'steady':
      return say('good', `${clock} runs steadily again`);
  }
}

export const switchedParts = ['election', 'mode', 'clock', 'discipline', 'mutex', 'period', 'sync'] as const;

const describers: { readonly [K in SaidKind]: (event: Fields[K], g: Grammar) => EventSentence } = {
  'node.started': (e, g) =>
    sayWithDetail('good', g.does('start'), ` as ${e.role === 'ledger' ? 'the' : 'a'} ${e.role}, id ${e.node}`),
  'node.stopped': (e, g) => (e.how === 'left' ? say('plain', g.does('stop')) : describeCrash(g)),
  'node.silent': ({ state }, g) => (isSilent(state) ? say('bad', `${g.was} ${state}`) : describeCrash(g)),
  'node.heard': (_, g) => say('good', `${g.was} running again`),
  'node.switched': (e, g) => {
    // A caller that knows the algorithms before the switch leaves out the unchanged ones.
    const parts = switchedParts.flatMap((part) => (e[part] === undefined ? [] : `${part}=${formatChoice(e[part])}`));
    return say(
      'plain',
      parts.length === 0 ? `${g.does('restart')} the lock` : `${g.does('switch')} to ${parts.join(' ')}`,
    );
  },
  'node.unswitched': (e, g) => say('warn', `${g.does('refuse')} to switch algorithms`, { reason: e.why }),
  'node.lies': (e, g) =>
    e.by === 0
      ? say('good', `${g.does('stop')} lying about the time`)
      : say(
          'bad',
          `${g.does('start')} to lie about the time by ${g.formatSigned(e.by)}, to ${g.listNodes(e.to) || 'all nodes'}`,
        ),
  'link.shaped': (e, g) => {
    if (e.verb === 'heal') return say('good', `${g.does('get')} normal links again`);
    const fault = `${e.verb} ${e.how}`.trim();
    return say(
      'warn',
      `${g.does('get')} the fault "${fault}" on the links to ${e.to.length === 0 ? 'all nodes' : g.listNodes(e.to)}`,
    );
  },
  'command.result': (e, g) =>
    e.ok === false
      ? say('bad', `${e.verb} ${g.nameOf(e.node)}: refused`, { reason: e.error })
      : say('plain', `${e.verb} ${g.nameOf(e.node)}: done`),

  'heartbeat.suspected': (e, g) =>
    say('warn', `${g.does('suspect', 'present')} that ${g.nameOf(e.peer)} is down`, {
      reason: e.why === 'unreachable' ? 'it refuses connections' : `no heartbeat for ${g.formatSpan(e.silent)}`,
    }),
  'heartbeat.trusted': (e, g) => say('good', `${g.does('receive', 'present')} heartbeats from ${g.nameOf(e.peer)}`),
  // The gap begins at the node's last step, which is earlier than the pause.
  'heartbeat.stalled': (e, g) =>
    say('bad', `${g.subject}did not run for up to ${g.formatSpan(e.gap)}`, {
      reason: describeReason({ kind: 'stalled' }, g.nameOf),
    }),

  'election.started': (e, g) => say('warn', `${g.does('start')} an election`, { reason: reasonOf(e, g) }),
  'election.elected': ({ node, leader, term }, g) => {
    const role = `the leader (term ${term.number})`;
    if (leader !== node)
      return say('plain', `${g.does('accept')} ${g.nameOf(leader)} as ${role}`, {
        brief: `${g.does('follow')} ${g.nameOf(leader)}`,
      });
    const brief = `${g.does('become')} ${role}`;
    return say('good', g.tense === 'past' ? brief : `${g.is} now ${role}`, { brief });
  },
  'election.stepped-down': (e, g) =>
    say('warn', `${g.is} no longer the leader`, { brief: `${g.does('step')} down`, reason: reasonOf(e, g) }),
  'election.forgotten': (e, g) =>
    say('warn', `${g.does('forget')} term ${e.term.number}, which no member knows any more`),
  'election.stale': (e, g) =>
    say('warn', `${g.does('ignore')} a message from ${g.nameOf(e.from)}'s old term ${e.term.number}`),
  'election.skipped': (e, g) =>
    say('warn', `${g.does('skip')} ${g.nameOf(e.past)} in the ring, because it cannot be reached`),
  'election.orphan': (e, g) =>
    say('warn', `${g.does('remove')} a message from the ring after ${e.hops} hops`, {
      reason: 'its initiator is gone',
    }),
  'election.granted': (e, g) => say('plain', `${g.does('vote')} for ${g.nameOf(e.term.node)} (term ${e.term.number})`),
  'election.refused': (e, g) =>
    say('warn', `${g.does('refuse')} to vote in term ${e.term.number}`, { reason: reasonOf(e, g) }),

  'mutex.requested': (_, g) => say('plain', `${g.does('request')} the lock`),
  'mutex.entered': (e, g) =>
    sayWithDetail(
      'plain',
      `${g.does('enter')} the critical section`,
      ` with ${nameToken(e.token)}, after waiting ${g.formatSpan(e.waited)}`,
    ),
  'mutex.written': (e, g) => say('plain', `${g.does('write')} ${e.value} to the ledger`),
  'mutex.exited': (e, g) =>
    sayWithDetail('plain', g.does('leave'), ` the critical section after ${g.formatSpan(e.held)}`),
  'mutex.blocked': (e, g) =>
    e.on.length === 0
      ? say('good', `${g.subject}can ask for the lock again`)
      : say('warn', `${g.subject}cannot enter the critical section`, { reason: `no answer from ${g.listNodes(e.on)}` }),
  'mutex.recovered': (e, g) =>
    say(
      'plain',
      `${g.subject}received ${displayNameOf(fullNameOf(e.message))} from ${g.nameOf(e.from)} after it was resent`,
    ),
  'mutex.skipped': (e, g) =>
    sayWithDetail(
      'warn',
      `${g.does('continue')} without the permission of ${g.nameOf(e.past)}`,
      ', which seems to be down',
    ),
  'mutex.lapsed': (e, g) =>
    say('warn', `${g.possessive} lease expired while it was in the critical section (${nameToken(e.token)})`),
  'mutex.reclaimed': (e, g) =>
    say('warn', `${g.does('take')} the lock back from ${g.nameOf(e.from)}`, {
      reason: e.why === 'lapsed' ? 'its lease expired' : e.hasRestarted ? 'it has restarted' : 'it seems to be down',
    }),
  // The `term` of this event counts the lock's tokens. It is not the leader's term.
  'mutex.regenerated': (e, g) =>
    sayWithDetail(e.instead === null ? 'plain' : 'warn', `${g.does('create')} a new token`, ' for the lock'),
  'mutex.fenced': (e, g) =>
    say('warn', `the ledger ${g.conjugate('reject')} ${g.possessive} write with ${nameToken(e.token)}`, {
      brief: `the ledger ${g.conjugate('reject')} ${g.possessive} write: it has seen a newer fencing token`,
      reason: `the ledger has already seen ${nameHighestToken(e, g)}`,
    }),
  'mutex.unwritten': (_, g) =>
    say('bad', `${g.does('leave')} the critical section without writing`, { reason: 'the ledger does not answer' }),
  'ledger.accepted': (e, g) =>
    e.stale
      ? say(
          'bad',
          `${g.subject}accepted a stale write from ${g.nameOf(e.from)} with ${nameToken(e.token)}, because fencing is off`,
        )
      : say('plain', `${g.subject}accepted a write from ${g.nameOf(e.from)}`),
  'ledger.refused': (e, g) =>
    say('warn', `${g.subject}rejected a stale write from ${g.nameOf(e.from)} with ${nameToken(e.token)}`, {
      reason: `it has already seen ${nameHighestToken(e, g)}`,
    }),

  'clock.fault': describeClockFault,
  'clock.status': (e, g) => {
    const reason = describeClockReason(reasonOf(e, g), g.formatSigned);
    // A synchronised node may still have a large correction to make, so it need not be in sync.
    if (e.status === 'synchronized')
      return { ...say('good', `${g.subject}knows its offset, within an error bound`), reason };
    return say(e.status === 'disrupted' ? 'bad' : 'warn', `${g.is} ${syncStatusWords[e.status]}`, { reason });
  },
  'berkeley.round-finished': (e, g) =>
    sayWithDetail(
      'plain',
      `${averageNameOf(e.rule) === 'mean' ? g.does('average') : `${g.does('take')} the ${averageNameOf(e.rule)} of`} ${e.agreeing} of ${pluralise(e.heard, 'clock')}`,
      ` in round ${e.round}, and ${g.conjugate('get')} ${g.formatSigned(e.average)}${e.counted === undefined ? '' : ` (offsets: ${listCounted(e, g)})`}`,
    ),
  'berkeley.round-refused': (e) => say('warn', `Berkeley round ${e.round} corrected no clock`, { reason: e.reason }),
  'berkeley.adjusted': describeCorrection,
  'berkeley.excluded': (e, g) =>
    say('bad', `${g.does('leave')} ${g.nameOf(e.of)} out of the average`, {
      reason: e.why === 'frozen' ? 'its clock has stopped' : 'its clock is too far from the others',
    }),
  'berkeley.readmitted': (e, g) => say('good', `${g.does('include')} ${g.nameOf(e.of)} in the average again`),
  'cristian.read': (e, g) =>
    describeCorrection(
      e,
      g,
      `, after a round trip of ${g.formatSpan(e.roundTrip)}${e.samples > 1 ? ` (the shortest of ${e.samples})` : ''}`,
    ),
  'cristian.failed': (e, g) =>
    say('warn', `${g.subject}could not read the clock of ${g.nameOf(e.of)}`, { reason: readingFailures[e.reason] }),
  'cristian.disproved': (e, g) =>
    say(
      'warn',
      `${g.subject}measured a round trip of ${g.formatSpan(e.roundTrip)}, which is shorter than the configured minimum delay allows`,
    ),
  'marzullo.selected': (e, g) => {
    const agreeing = `${e.truechimers.length} of ${e.truechimers.length + e.falsetickers.length} servers agree`;
    return describeCorrection(
      e,
      g,
      `: ${agreeing}${e.falsetickers.length === 0 ? '' : `, not ${g.listNodes(e.falsetickers)}`}`,
    );
  },
  'marzullo.refused': (e, g) =>
    say('warn', `${g.subject}found no set of servers that it can trust`, { reason: e.reason }),
  // A program can only step, so its steps are no cause for a warning.
  'program.adjusted': (e, g) => ({ ...describeCorrection(e, g), tone: 'plain' }),
  'transaction.committed': (e, g) =>
    say('plain', `${g.does('commit')} a transaction after waiting ${g.formatSpan(e.waited)}`),
};

/** Takes an event of a node, or a note of the console. Returns `undefined` for a kind that has no sentence. */
export function sentenceOf(
  event: { readonly kind: string; readonly node: number },
  style: Style,
  { hasSubject = true } = {},
): EventSentence | undefined {
  if (!Object.hasOwn(describers, event.kind)) return undefined;
  const name = hasSubject ? style.nameOf(event.node as NodeId) : undefined;
  return describers[event.kind as SaidKind](event as never, createGrammar(style, name));
}
