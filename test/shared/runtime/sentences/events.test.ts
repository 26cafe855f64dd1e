/** One sentence serves every tense and number of subjects, and the events of every release. */
import { expect, it } from 'vitest';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { decodeReason } from '../../../../shared/core/reasons.ts';
import { describeDuration, describeSigned } from '../../../../shared/core/text/duration.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { sentenceOf } from '../../../../shared/runtime/sentences/events.ts';
import type { Style } from '../../../../shared/runtime/sentences/grammar.ts';
import { readHistory } from '../../../../shared/simulation/formats/history-reader.ts';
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
  [{ kind: 'node.stopped', how: 'crashed' }, 'p1 crashes', 'p1 and p2 crash', 'p1 crashed'],
  [{ kind: 'node.silent' }, 'p1 crashes', 'p1 and p2 crash', 'p1 crashed'],
  [{ kind: 'node.stopped', how: 'left' }, 'p1 stops', 'p1 and p2 stop', 'p1 stopped'],
  [{ kind: 'node.silent', state: 'paused' }, 'p1 is paused', 'p1 and p2 are paused', 'p1 was paused'],
  [
    { kind: 'berkeley.adjusted', how: 'step', by: 1_000 },
    'p1 steps its clock by +1.00 ms',
    'p1 and p2 step their clocks by +1.00 ms',
    'p1 stepped its clock by +1.00 ms',
  ],
])('says %j of one node, of two, and in the past', (fields, ...expected) => {
  const event = { node: 1, ...fields };
  const sentences = [
    sentenceOf(event, style),
    sentenceOf(event, style, { subjects: [nodeId(1), nodeId(2)] }),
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
