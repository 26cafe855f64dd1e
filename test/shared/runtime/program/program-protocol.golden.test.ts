/**
 * Version 1 of the line protocol, compared with its recorded conversations. The record is frozen: additions pass, and
 * removals fail.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  describeProtocol,
  missingFromProtocol,
  parseConversations,
  playConversations,
} from '../../../helpers/interface/program-protocol.ts';
import { readReleased } from '../../../helpers/released-files.ts';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
// Release 0.4.0 added the workload `logical`.
const conversations = [
  read('../../../golden/program-protocol/1.txt'),
  readReleased('690dceca/program-protocol-1.txt'),
].flatMap((text) => parseConversations(text));
const limits = {
  answerMs: 2_000,
  initFactor: 5,
  outputBytesPerStep: 262_144,
  actionsPerStep: 1_000,
  nameLength: 32,
  messageLength: 4_096,
  storedLength: 65_536,
  stepsPerRun: 20_000,
};
const record = { ...describeProtocol(conversations), version: 1, limits };

it('has the record that release 0.2.0 wrote', () => {
  expect(read('../../../golden/program-protocol/1.txt')).toBe(readReleased('6ff4177/program-protocol-1.txt'));
});

it('still sends every recorded input, and accepts every recorded action', () => {
  expect(missingFromProtocol(record)).toEqual([]);
});

it('reports a removed field, a refused action and a lowered limit', () => {
  const other = {
    version: 1,
    inputs: { 'clock timer': ['gone'] },
    actions: { clock: ['{"type":"enter"}'] },
    limits: { nameLength: 33 },
  };
  expect(missingFromProtocol(other)).toEqual(['clock timer: gone', '{"type":"enter"}', 'the limit nameLength of 33']);
});

it('has the same inputs and actions as the reference page, with the same fields and workloads', () => {
  const page = read('../../../../docs/reference/program-protocol.md');
  const documented = (heading) => {
    const table = page.split(`\n| ${heading} | Fields |`)[1].split('\n\n')[0];
    return [...table.matchAll(/^\| `(\w+)` \|(.*?)\| (.*?) \|/gm)].flatMap(([, type, fields, workloads]) =>
      (workloads === 'all' ? ['clock', 'election', 'mutex', 'logical'] : workloads.split(', ')).map((workload) =>
        [workload, type, ...(fields.match(/\w+/g) ?? [])].join(' '),
      ),
    );
  };
  const recorded = (objectsOf) =>
    conversations.flatMap((steps) =>
      steps
        .flatMap(objectsOf)
        .map(({ step: _, now: __, clock: ___, type, ...fields }) =>
          [JSON.parse(steps[0].input).workload, type, ...Object.keys(fields)].join(' '),
        ),
    );
  // The record is older than the optional ring and the optional term.
  const inputs = recorded(({ input }) => JSON.parse(input)).map((text) => text.replace(' nodes ', '$&ring '));
  expect(new Set(inputs)).toEqual(new Set(documented('Input')));
  const actions = recorded(({ answer }) => JSON.parse(answer).do).map((text) => text.replace(/leader id$/, '$& term'));
  expect(new Set(actions)).toEqual(new Set(documented('Action')));
});

it('starts each input with the fields that the reference page promises, and writes no spaces', () => {
  for (const { input } of playConversations().flat()) {
    expect(input).toMatch(/^\{"step":\d+,"now":\d+,"clock":-?\d+,"type":"/);
    expect(input).toBe(JSON.stringify(JSON.parse(input)));
  }
});
