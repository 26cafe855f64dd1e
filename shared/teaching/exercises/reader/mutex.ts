/** Reads the requests for a lock: `1,3`, or with timestamps, `0=8,2=12` and `(8,0), (12,2)`. */
import { type BuiltInLock, lockNames, locks } from '../../../algorithms/locks/index.ts';
import type { NodeId } from '../../../core/protocol.ts';
import { ascending, formatNodes, type Processes, processNamer } from '../processes.ts';
import { attempt } from '../refusal.ts';
import { type Form, InputError, maxNodes, mismatch, type Read, textOr } from './form.ts';
import { findPairs, insideBrackets, isArrow, type LabelledItem, splitEntries, splitList, unwrap } from './list.ts';
import { checkProcesses, idRange, parseAlgorithm, parseIds, readProcesses, requireKnown } from './processes.ts';
import { parseInteger, readValues } from './values.ts';

/** The ids are ascending. */
export interface MutexQuestion extends Processes {
  readonly algorithm: BuiltInLock;
  /** Whether Raymond's tree is a line from the lowest id to the highest. */
  readonly isLine: boolean;
  /** The order in which the token of `token-ring` travels, from the lowest id. It is ascending for other locks. */
  readonly ring: readonly NodeId[];
  readonly requesters: readonly NodeId[];
  /** The Lamport time of each request, if the student gave them. */
  readonly timestamps: ReadonlyMap<NodeId, number> | undefined;
}

const ordered = lockNames.filter((name) => locks[name].fairness === 'request-order');
/** An id and a timestamp with something else than `=` between them: `P3 at T=9`, `P3 9`, `P3 - 9`, `3@9` or `3:9`. */
const otherNotation = /^[\w ]*(?:\d (?!to |through )\w| at |@)|^\d+:\d|^[a-z]\d+ - \d/i;
const minSize = 5;
const maxTimestamp = 999_999_999;

/** A pair is (timestamp, id), as in the papers, unless its first part can only be an id. */
function splitRequest(form: Form, { label, text }: LabelledItem): readonly [id: string, timestamp: string] {
  if (label !== undefined) return [label, text];
  const [first, second, ...others] = splitList(insideBrackets(text) ?? '').map((item) => item.text);
  if (first === undefined || second === undefined || others.length > 0) throw mismatch('requests', text, 'timestamps');
  if (/^\p{L}/u.test(first)) return [first, second];
  if (/^\d/.test(second)) form.remark('requests', { kind: 'pair', found: text, id: second, timestamp: first });
  return [second, first];
}

/** The brackets of a single pair must not be taken for those of the list. */
function wrapOnePair(typed: string): string {
  const isOnePair = /^[(<⟨]/.test(typed) && splitList(insideBrackets(typed) ?? '').length === 2;
  return isOnePair ? `{${typed}}` : typed;
}

function readRequests(form: Form, typed: string, isOrdered = false): Processes & Pick<MutexQuestion, 'timestamps'> {
  const text = wrapOnePair(typed);
  const entries = splitEntries(unwrap(text));
  const items = splitList(unwrap(text)).map((item) => item.text);
  if (items.some((item) => otherNotation.test(item)) && !/^\w+ - \d+$/.test(text))
    throw new InputError('requests', { kind: 'request', items });
  const hasTimestamps =
    findPairs(entries, isOrdered) !== undefined ||
    entries.some((each) => (each.label !== undefined && /[=:(]/.test(text)) || insideBrackets(each.text) !== undefined);
  if (!hasTimestamps) return { ...parseIds('requests', text), timestamps: undefined };
  const pairs = readValues(form, 'requests', text, { isWhole: true }).entries.map((each) => splitRequest(form, each));
  const processes = parseIds('requests', pairs.map(([id]) => id).join());
  if (processes.ids.length !== pairs.length) throw mismatch('requests', typed, 'timestamps');
  const times = pairs.map(([, time]) => parseInteger('requests', time, 0, maxTimestamp, 'timestamp'));
  return { ...processes, timestamps: new Map(processes.ids.map((id, i) => [id, times[i] ?? 0])) };
}

/** Five processes, or as many as the requests need. */
function assumeProcesses(form: Form, { ids, areLetters }: Processes): Processes {
  const first = Math.min(1, ...ids);
  const last = Math.max(first + minSize - 1, ...ids);
  if (last - first >= maxNodes) throw new InputError('requests', { kind: 'high-id', first, last, ids, max: maxNodes });
  const all = { ids: idRange(first, last), areLetters };
  form.remark('nodes', { kind: 'default', value: `${processNamer(all)(first)}-${processNamer(all)(last)}` });
  return all;
}

function startAtLowest(ring: readonly NodeId[]): readonly NodeId[] {
  const start = ring.indexOf(Math.min(...ring) as NodeId);
  return [...ring.slice(start), ...ring.slice(0, start)];
}

/** Only timestamps can put requests in an order. The coordinator of `central` also serves them as they were typed. */
function checkTurns(form: Form, algorithm: BuiltInLock, names: readonly string[], highest: string): void {
  if (ordered.includes(algorithm)) {
    const inTurn = names.map((name, i) => `${name}=${i + 1}`);
    const meanings = [inTurn, names].map((requests) => ({ requests: requests.join(', ') }));
    throw new InputError('requests', { kind: 'in-turn', meanings });
  }
  // The coordinator's own request overtakes the others.
  if (algorithm !== 'central' || names.indexOf(highest) > 0)
    throw new InputError('requests', { kind: 'no-turns', algorithm, names });
  form.remark('requests', { kind: 'same-time' });
}

function readLockQuestion(form: Form): Read<MutexQuestion> {
  const { nodes, requests: typed } = form.typed;
  const algorithm = parseAlgorithm(textOr(form, 'algorithm', 'ricart-agrawala'), lockNames);
  const given = typed === undefined ? undefined : readRequests(form, typed, ordered.includes(algorithm));
  const listed = nodes === undefined ? undefined : readProcesses(form, nodes, given ? [given] : []);
  const unsorted = listed ?? assumeProcesses(form, given ?? { ids: [], areLetters: false });
  const all = { ...unsorted, ids: ascending(unsorted.ids) };
  const nameOf = processNamer(all);
  const usual = all.ids.filter((_, i) => i === 0 || i === Math.min(2, all.ids.length - 1));
  const { timestamps, ...found } = given ?? readRequests(form, textOr(form, 'requests', usual.map(nameOf).join()));
  const requesters = requireKnown('requests', found, all, 'nodes');
  checkProcesses(form, 'nodes', all);
  if (timestamps !== undefined && !ordered.includes(algorithm))
    throw new InputError('requests', { kind: 'unordered-lock', algorithm, ordered });
  if (timestamps === undefined && ordered.includes(algorithm) && requesters.length > 1)
    form.remark('requests', { kind: 'no-timestamps', names: requesters.map(nameOf) });
  const isInTurn = splitList(unwrap(typed ?? '')).some(({ joiner }) => isArrow(joiner) || /then/i.test(joiner));
  if (isInTurn && timestamps === undefined)
    checkTurns(form, algorithm, requesters.map(nameOf), nameOf(Math.max(...all.ids)));
  const arrows = splitList(unwrap(nodes ?? '')).filter(({ joiner }) => isArrow(joiner));
  const isLine = algorithm === 'raymond' && arrows.length > 0;
  if (isLine && (arrows.length !== all.ids.length - 1 || `${unsorted.ids}` !== `${all.ids}`))
    throw new InputError('nodes', { kind: 'tree', names: all.ids.map(nameOf) });
  const ring = algorithm === 'token-ring' ? startAtLowest(unsorted.ids) : all.ids;
  const hasOrder = isLine || `${ring}` !== `${all.ids}`;
  return {
    question: { ...all, algorithm, isLine, ring, requesters, timestamps },
    input: {
      algorithm,
      ...(nodes !== undefined && { nodes: hasOrder ? ring.map(nameOf).join('->') : formatNodes(all) }),
      requests: requesters.map((id) => (timestamps ? `${nameOf(id)}=${timestamps.get(id)}` : nameOf(id))).join(),
    },
  };
}

/** Reads `(1, 34), (2, 41)` with the id first, and returns `1=34,2=41`. Undefined unless all requests are such pairs. */
function swapPairs(typed: string): string | undefined {
  const pairs = splitEntries(unwrap(wrapOnePair(typed))).map(({ text }) =>
    splitList(insideBrackets(text) ?? '').map((item) => item.text),
  );
  const areNumbers = pairs.every((pair) => pair.length === 2 && pair.every((item) => /^\d+$/.test(item)));
  return areNumbers ? pairs.map((pair) => pair.join('=')).join() : undefined;
}

/** If no field lists the processes, `(1, 8), (3, 12)` would need twelve of them, and only three with the id first. */
function askAboutPairs(form: Form, { question, input }: Read<MutexQuestion>): void {
  const swapped = swapPairs(form.typed.requests ?? '');
  if (swapped === undefined || form.typed.nodes !== undefined) return;
  const firsts = [...(question.timestamps?.values() ?? [])];
  if (new Set(firsts).size < firsts.length || Math.max(...question.requesters) <= Math.max(minSize, ...firsts)) return;
  const meanings = [{ requests: swapped }, { requests: input.requests ?? '' }];
  throw new InputError('requests', { kind: 'pair-order', meanings });
}

/** Books write a pair in either order. So a refusal of pairs names the order, and offers the other one if it fits. */
export function readMutex(form: Form): Read<MutexQuestion> {
  const read = (typed: Form['typed']): Read<MutexQuestion> => readLockQuestion({ ...form, typed });
  const outcome = attempt(read, form.typed);
  if (outcome.mistake === undefined) {
    askAboutPairs(form, outcome.value);
    return outcome.value;
  }
  const { mistake } = outcome;
  const isAboutIds = mistake.flag === 'requests' && mistake.kind !== 'unordered-lock';
  const requests = isAboutIds ? swapPairs(form.typed.requests ?? '') : undefined;
  if (requests === undefined) throw new InputError(mistake.flag, mistake);
  const other = attempt(read, { ...form.typed, requests });
  throw new InputError('requests', {
    ...mistake,
    pairs: { swapped: other.mistake === undefined ? requests : undefined },
  });
}
