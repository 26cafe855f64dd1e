import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { nameWithId } from '../../../../services/web/text/nodes.ts';
import { stateWords } from '../../../../services/web/text/states.ts';
import { definitions, markTerms } from '../../../../services/web/text/terms.ts';
import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { describeSetup } from '../../../../shared/monitor/sentences/algorithms.ts';

it('uses only terms and states of the glossary', () => {
  const rows = readFileSync('docs/reference/glossary.md', 'utf8').matchAll(/^\| (.+?) \|/gm);
  const glossary = [...rows].flatMap(([, terms = '']) => terms.split(', '));
  expect(glossary).toEqual(expect.arrayContaining([...Object.keys(definitions), ...Object.values(stateWords)]));
});

it('marks the first use of each term, prefers the longer term, and loses no text', () => {
  const text = 'Fencing tokens protect the ledger. The ledger determines clock.bound, token-ring and the bound.';
  const parts = markTerms(text);
  expect(parts.map((part) => part.text).join('')).toBe(text);
  expect(parts.filter(({ term }) => term !== undefined)).toEqual([
    { text: 'Fencing tokens', term: 'fencing token' },
    { text: 'ledger', term: 'ledger' },
    { text: 'bound', term: 'error bound' },
  ]);
});

it('gives messages their textbook names', () => {
  expect(['ricart-agrawala.request', 'bully.ok', 'program.election.myVote'].map(messageNameOf)).toEqual([
    'REQUEST',
    'OK',
    'myVote',
  ]);
});

it('adds the id to a name, unless the name contains it', () => {
  expect(nameWithId({ name: 'master', id: 5 })).toMatch(/^master\s\(id\s5\)$/);
  expect(nameWithId({ name: 'p10', id: 10 })).toBe('p10');
  expect(nameWithId({ name: 'p0', id: 1 })).toMatch(/^p0\s\(id\s1\)$/);
});

it('names the running algorithms, and leaves out the parts that are off', () => {
  const setup = {
    number: 0,
    clock: 'berkeley',
    discipline: 'strip',
    election: 'bully',
    mode: 'safe',
    mutex: 'program',
  };
  const titles = (...args) => describeSetup(...args).map(({ title }) => title);
  expect(titles(setup, false)).toEqual(['Berkeley', 'Bully, safe mode', 'your program']);
  expect(titles({ ...setup, mutex: null }, true)).toEqual(['Berkeley']);
});
