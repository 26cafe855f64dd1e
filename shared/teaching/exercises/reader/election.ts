/** Reads an election: its processes, those that crash or recover, and those that start it. */
import type { NodeId } from '../../../core/protocol.ts';
import type { Flag, Input } from '../fields.ts';
import { ascending, formatNodes, isRange, type Processes, processNamer } from '../processes.ts';
import { type Form, InputError, maxNodes, type Read, requireCount, textOr } from './form.ts';
import { type Item, kindOf, splitList } from './list.ts';
import {
  checkProcesses,
  parseAlgorithm,
  parseCount,
  parseIds,
  readProcesses,
  requireKnown,
  respellRing,
} from './processes.ts';

export const ringAlgorithms = ['ring', 'chang-roberts', 'hirschberg-sinclair'] as const;

/** The ids are in the order of the ring, or ascending. */
export interface ElectionQuestion<Algorithm = 'bully' | (typeof ringAlgorithms)[number]> extends Processes {
  readonly algorithm: Algorithm;
  readonly down: readonly NodeId[];
  /** They start at the same time. */
  readonly initiators: readonly NodeId[];
  /** In Bully, these crash when they have answered OK. */
  readonly crashing: readonly NodeId[];
  /** In Bully, these come back after the election, one after another. */
  readonly recovering: readonly NodeId[];
}

const labSheetNodes = '10';
const labSheetInitiator = 5;
/** With more elections, the diagram cannot be read. */
const maxRecoveries = 3;
const nobody: Processes = { ids: [], areLetters: false };
const afterOk = / (?:crashes )?after (?:its |sending )?ok$/i;

/** Whether a process without "after OK" may be meant to crash later: 6 in `7, then 6` and in `8, 6 and 7 after OK`. */
function mayCrashLater(item: Item, i: number, items: readonly Item[]): boolean {
  const next = items[i + 1];
  const followsThen = items.slice(1, i + 1).some(({ joiner }) => /then/i.test(joiner));
  const closenessOf = (each: Item): number => [',', '&', 'and'].indexOf(kindOf(each).toLowerCase());
  const joinsLate = next !== undefined && afterOk.test(next.text) && closenessOf(next) > closenessOf(item);
  return i > 0 && !afterOk.test(item.text) && (joinsLate || followsThen);
}

/** The processes that the fields name, before it is known which processes there are. */
function parseMentions({ down, initiator, recover }: Input, hasLateCrashes: boolean) {
  const parse = (flag: Flag, text = ''): Processes => (/^(?:none)?$/i.test(text) ? nobody : parseIds(flag, text));
  const items = splitList(down ?? '').map(({ text }) => text);
  requireCount('down', items.length, 'processes', 0, maxNodes);
  const doubts = splitList(down ?? '').map(mayCrashLater);
  if (hasLateCrashes && doubts.includes(true)) throw new InputError('down', { kind: 'crash-time', items, doubts });
  const late = items.filter((text) => hasLateCrashes && afterOk.test(text));
  return {
    down: parse('down', late.length === 0 ? down : items.filter((text) => !late.includes(text)).join()),
    crashing: parse('down', late.map((text) => text.replace(afterOk, '')).join()),
    initiators: initiator === undefined || /^all$/i.test(initiator) ? nobody : parseIds('initiator', initiator),
    recovering: parse('recover', recover),
  };
}

/**
 * The defaults are those of the lab sheet: the highest process has crashed, and process 5 or else the lowest starts. The
 * algorithms that the sheet does not have assume that none has crashed.
 */
function readElection<Algorithm extends ElectionQuestion['algorithm']>(
  form: Form,
  algorithm: Algorithm,
  all: Processes,
  source: Flag,
): Read<ElectionQuestion<Algorithm>> {
  checkProcesses(form, source, all);
  const nameOf = processNamer(all);
  const list = (ids: readonly NodeId[]): string => ids.map(nameOf).join();
  const known = (flag: Flag, found: Processes): readonly NodeId[] => requireKnown(flag, found, all, source);
  const typed = parseMentions(form.typed, algorithm === 'bully');
  // Only a list of the processes can show that 0 is an id.
  if (form.typed.down === '0' && source === 'nodes' && !all.areLetters && parseCount(form.typed.nodes ?? labSheetNodes))
    throw new InputError('down', { kind: 'zero-down', meanings: [{ down: 'none' }, { down: 'P0' }] });
  const highest = ascending(all.ids).slice(-1);
  const isAssumed = form.typed.down === undefined && ['bully', 'ring'].includes(algorithm);
  const down = isAssumed ? highest : ascending(known('down', typed.down));
  if (isAssumed) form.remark('down', { kind: 'highest-down', name: list(down) });
  else textOr(form, 'down', 'none');
  const running = ascending(all.ids.filter((id) => !down.includes(id)));
  if (running.length === 0) throw new InputError('down', { kind: 'all-down' });
  const usual = [running.find((id) => id === labSheetInitiator && !all.areLetters) ?? running.slice(0, 1)].flat();
  const text = textOr(form, 'initiator', algorithm === 'hirschberg-sinclair' ? 'all' : list(usual));
  const initiators = /^all$/i.test(text) ? running : ascending(known('initiator', parseIds('initiator', text)));
  const [name] = initiators.filter((id) => down.includes(id)).map(nameOf);
  if (name !== undefined)
    throw new InputError('initiator', { kind: 'initiator-down', name, running: running.map(nameOf), isAssumed });
  // A question that gives a ring in an order of its own often has no crash.
  if (isAssumed && algorithm === 'ring' && !isRange(all.ids)) {
    const meanings = [{ down: 'none' }, { down: list(down) }];
    throw new InputError('down', { kind: 'highest-down', name: list(down), meanings });
  }
  const crashing = ascending(known('down', typed.crashing));
  const recovering = known('recover', typed.recovering);
  for (const id of crashing) {
    if (form.isRealTime) throw new InputError('down', { kind: 'real-crash' });
    if (down.includes(id)) throw new InputError('down', { kind: 'repeated', name: nameOf(id) });
    if (id <= Math.min(...initiators) || highest.includes(id))
      throw new InputError('down', { kind: 'no-late-crash', name: nameOf(id), isHighest: highest.includes(id) });
  }
  const up = recovering.find((id) => !down.includes(id) && !crashing.includes(id));
  if (up !== undefined) throw new InputError('recover', { kind: 'not-crashed', name: nameOf(up) });
  requireCount('recover', recovering.length, 'processes', 0, maxRecoveries);
  return {
    question: { ...all, algorithm, down, initiators, crashing, recovering },
    input: {
      ...(algorithm === 'bully' ? { nodes: formatNodes(all) } : { order: list(all.ids) }),
      down: [...down.map(nameOf), ...crashing.map((id) => `${nameOf(id)} after OK`)].join() || 'none',
      initiator: list(initiators),
      ...(recovering.length > 0 && { recover: list(recovering) }),
      ...(form.typed.algorithm !== undefined && { algorithm }),
    },
  };
}

export function readBully(form: Form): Read<ElectionQuestion<'bully'>> {
  const all = readProcesses(form, textOr(form, 'nodes', labSheetNodes), Object.values(parseMentions(form.typed, true)));
  return readElection(form, 'bully', { ...all, ids: ascending(all.ids) }, 'nodes');
}

export function readRing(form: Form): Read<ElectionQuestion<(typeof ringAlgorithms)[number]>> {
  const { nodes, order } = form.typed;
  const algorithm = parseAlgorithm(textOr(form, 'algorithm', 'ring'), ringAlgorithms);
  const mentioned = Object.values(parseMentions(form.typed, false));
  if (order === undefined) {
    const all = readProcesses(form, respellRing(textOr(form, 'nodes', '1-8')), mentioned);
    return readElection(form, algorithm, all, 'nodes');
  }
  const ring = parseIds('order', respellRing(order), 2);
  const count = nodes === undefined ? ring.ids.length : parseCount(nodes);
  const agrees =
    count === undefined
      ? `${ascending(parseIds('nodes', nodes ?? '').ids)}` === `${ascending(ring.ids)}`
      : Number(count) === ring.ids.length;
  if (!agrees) throw new InputError('order', { kind: 'other-processes' });
  return readElection(form, algorithm, ring, 'order');
}
