/** One sentence serves every tense and number of subjects, and the events of every release. */
import { expect, it } from 'vitest';
import { decodeReason } from '../../../../shared/core/reasons.ts';
import { describeDuration, describeSigned } from '../../../../shared/core/text/duration.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { readHistory } from '../../../../shared/histories/file/history-reader.ts';
import { sentenceOf } from '../../../../shared/runtime/sentences/events.ts';
import type { Style } from '../../../../shared/runtime/sentences/grammar.ts';
import { readReleased, releasedFiles } from '../../../helpers/released-files.ts';

const nameOf = (id: number): string => `p${id}`;
const style: Style = {
  tense: 'present',
  nameOf,
  listNodes: (ids) => formatAll(ids.map(nameOf)),
  formatSpan: describeDuration,
  formatSigned: describeSigned,
};

it.each([
  [{ kind: 'node.stopped', how: 'crashed' }, 'p1 crashes', 'crashes', 'p1 crashed'],
  [{ kind: 'node.silent' }, 'p1 crashes', 'crashes', 'p1 crashed'],
  [{ kind: 'node.stopped', how: 'left' }, 'p1 stops', 'stops', 'p1 stopped'],
  [{ kind: 'node.silent', state: 'paused' }, 'p1 is paused', 'is paused', 'p1 was paused'],
  [
    { kind: 'berkeley.adjusted', how: 'step', by: 1_000 },
    'p1 steps its clock by +1.00 ms',
    'steps its clock by +1.00 ms',
    'p1 stepped its clock by +1.00 ms',
  ],
])('says %j with its subject, without it, and in the past', (fields, ...expected) => {
  const event = { node: 1, ...fields };
  const sentences = [
    sentenceOf(event, style),
    sentenceOf(event, style, { hasSubject: false }),
    sentenceOf(event, { ...style, tense: 'past' }),
  ];
  expect(sentences.map((sentence) => sentence?.text)).toEqual(expected);
});

it.each(releasedFiles('*/history-*.jsonl'))('says the events of %s, and knows their reasons', (path) => {
  const read = readHistory(readReleased(path), path);
  const events = read.ok ? read.file.events : expect.fail(read.error);
  const texts = events.flatMap((event) => sentenceOf(event, style)?.text ?? []);
  expect(texts).not.toEqual([]);
  expect(texts.filter((text) => /undefined|NaN/.test(text))).toEqual([]);
  const reasons = events.flatMap((event) =>
    event.kind === 'election.started' || event.kind === 'election.stepped-down' ? decodeReason(event.why) : [],
  );
  expect(reasons.filter(({ kind }) => kind === 'other')).toEqual([]);
});
