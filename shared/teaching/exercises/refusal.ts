/** The reader splits and rewrites a field before it finds a mistake. A refusal must be about what the student typed. */
import { isTimeUnit } from '../../core/time.ts';
import type { Input } from './fields.ts';
import { InputError } from './reader/form.ts';
import { normalise } from './reader/list.ts';
import { rewriteComma, rewritePairs } from './rewrites.ts';
import type { Mistake } from './sentences/mistakes.ts';
import { questions } from './sentences/questions.ts';

/** Words in brackets after a name or a value. The brackets of `send(m)` and `V(a)` have a meaning. */
const notes = /(?<=[\p{L}\d%])(?<!\b(?:sends?|snd|rece?ives?|recv|rcv|V)) ?[([]\p{L}[^()[\],\n]*[)\]]/giu;

/** The part of `typed` that has the words of `found`, or else all of it. */
function findTyped(found: string, typed: string): string {
  if (typed.includes(found)) return found;
  const words = found.match(/[\p{L}\d]+/gu)?.slice(0, 20) ?? [];
  return new RegExp(words.join(String.raw`[^\p{L}\d]+`), 'iu').exec(typed)?.[0] || typed;
}

export function attempt<T>(
  read: (input: Input) => T,
  input: Input,
): { value: T; mistake?: never } | { mistake: Mistake } {
  try {
    return { value: read(input) };
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** These refusals only ask the student to go on, so the reading may be the right one. */
const nextSteps: readonly unknown[] = [undefined, 'comma', 'count', 'no-sign', ...Object.keys(questions)];

/** Tries each reading that a refusal would offer. If none is accepted, the question has another mistake, and all stay. */
function markRefusedReadings<T>(mistake: Mistake, read: (input: Input) => T, input: Input): Mistake {
  if (mistake.kind !== 'comma' && mistake.kind !== 'pairs') return mistake;
  const { flag } = mistake;
  const field = normalise(input[flag] ?? '');
  const [found, rewrites] =
    mistake.kind === 'comma' ? [mistake.found, rewriteComma(mistake.found)] : [field, rewritePairs(mistake)];
  const texts = Object.values(rewrites);
  const kinds = texts.map(
    (text) => attempt(read, { ...input, [flag]: field.replace(found, () => text) }).mistake?.kind,
  );
  const refused = texts.filter((_, i) => !nextSteps.includes(kinds[i]));
  return kinds.includes(undefined) && refused.length > 0 ? { ...mistake, refused } : mistake;
}

/** Returns what `read` returns. A note in brackets is the cause of a refusal if the field is accepted without it. */
export function withTypedRefusal<T>(read: (input: Input) => T, input: Input): T {
  const outcome = attempt(read, input);
  if (outcome.mistake === undefined) return outcome.value;
  const mistake = markRefusedReadings(outcome.mistake, read, input);
  const { flag, kind } = mistake;
  const raw = input[flag] ?? '';
  if (!('found' in mistake) || raw === '') throw new InputError(flag, mistake);
  const isUnit = (each: string): boolean => isTimeUnit(each.trim().slice(1, -1));
  const note = raw.match(notes)?.find((each) => !isUnit(each));
  const rest = raw.replaceAll(notes, (each) => (isUnit(each) ? each : '')).trim();
  // Beside a drift, brackets hold its unit or its sign.
  if (note !== undefined && flag !== 'rates' && attempt(read, { ...input, [flag]: rest }).mistake?.flag !== flag)
    throw new InputError(flag, { kind: 'note', found: note.trim(), rest });
  // The sentences of the other kinds make their advice from `found`.
  const onlyQuotes = 'expected' in mistake || kind === 'unknown-name' || kind === 'event-words' || kind === 'unnamed';
  throw new InputError(flag, onlyQuotes ? { ...mistake, found: findTyped(mistake.found, raw.trim()) } : mistake);
}
