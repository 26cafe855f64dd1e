/** The algorithm descriptors are consistent with the message schemas. */

import { expect, it } from 'vitest';
import { clockAlgorithms } from '../../../shared/algorithms/clocks/index.ts';
import { clockSchemas } from '../../../shared/algorithms/clocks/messages.ts';
import { electionNames, elections } from '../../../shared/algorithms/elections/index.ts';
import { electionShapes } from '../../../shared/algorithms/elections/messages.ts';
import { heartbeatShapes } from '../../../shared/algorithms/failure-detector/messages.ts';
import { createLock } from '../../../shared/algorithms/locks/descriptor.ts';
import { locks } from '../../../shared/algorithms/locks/index.ts';
import { lockMessages } from '../../../shared/algorithms/locks/messages.ts';
import { defaultOptions, noMutation } from '../../../shared/algorithms/locks/options.ts';
import { kindFor, type Purpose } from '../../../shared/core/descriptor.ts';
import { catalogue } from '../../../shared/runtime/node/catalogue.ts';
import { partOf } from '../../../shared/runtime/node/routing.ts';
import { evaluateFormula } from '../../../shared/teaching/assignments/formula.ts';

const all = [
  ...[clockAlgorithms, elections, locks].flatMap((family) => Object.values(family)),
  ...Object.values(elections).flatMap(({ safe }) => safe ?? []),
];
/** The fields that the checkers read from a message of each purpose. */
const requiredFields: Readonly<Partial<Record<Purpose, readonly string[]>>> = {
  lease: ['count'],
  renewal: ['count'],
  token: ['epoch', 'hop'],
};
const fields = new Map(
  Object.entries({ ...clockSchemas, ...electionShapes, ...lockMessages }).map(([kind, shape]) => [
    kind,
    Object.keys(shape),
  ]),
);

it('lists exactly the message kinds that have a schema', () => {
  const listed = [
    ...all.flatMap(({ purposes }) => Object.keys(purposes)),
    ...Object.values(locks).flatMap(({ upkeep = [] }) => upkeep),
  ];
  expect(new Set(listed)).toEqual(new Set(fields.keys()));
});

it.each(Object.keys(heartbeatShapes))('routes %s to the failure detector', (kind) => {
  expect(partOf(kind)).toBe('detector');
});

it.each(all)(
  '$title gives each message kind a purpose, and the kind has the fields for that purpose',
  ({ purposes, commands = [] }) => {
    for (const [kind, purpose] of Object.entries<Purpose>(purposes))
      expect(fields.get(kind)).toEqual(expect.arrayContaining([...(requiredFields[purpose] ?? [])]));
    for (const kind of commands) expect(fields.get(kind)).toContain('term');
  },
);

it.each(Object.values(locks))('$title has a token message if and only if it is token-based', (descriptor) => {
  expect(kindFor(descriptor, 'token') !== undefined).toBe(descriptor.basis === 'token');
});

it('refuses a mutant of a lock whose descriptor does not apply it', () => {
  const options = { ...defaultOptions, plant: noMutation };
  const forgetful = { ...locks.lamport, lock: () => locks.lamport.lock(defaultOptions) };
  expect(() => createLock(locks.lamport, options)).not.toThrow();
  expect(() => createLock(forgetful, options)).toThrow("must call plant('lamport', algorithm)");
});

it.each(electionNames)('the worst-case cost of %s matches its formula', (name) => {
  const { form, messages } = catalogue[name].worst;
  const formula = form.replaceAll('⌈', 'ceil(').replaceAll('⌉', ')').replaceAll('log₂ n', 'log2(n)');
  for (const n of [2, 3, 5, 9, 64]) expect(messages[n - 1], `${form} for n = ${n}`).toBe(evaluateFormula(formula, n));
});
