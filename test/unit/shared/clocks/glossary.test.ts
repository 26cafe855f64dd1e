/** What people look up in ARCHITECTURE.md is complete: each assumption in the words of its list, each message, and the phases of each lock. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { clockAlgorithms } from '../../../../shared/clocks/index.ts';
import { lockNames } from '../../../../shared/locks/index.ts';
import { assumptions } from '../../../../shared/model/assumptions.ts';
import { messages } from '../../../../shared/wire/messages.ts';

const page = readFileSync(new URL('../../../../ARCHITECTURE.md', import.meta.url), 'utf8');

/** The rows of a section's tables that begin with a name, and what the next cell says. */
function rowsOf(section: string): readonly (readonly [string, string])[] {
  const [, text = ''] = new RegExp(`^## ${section}$(.*?)^## `, 'ms').exec(page) ?? [];
  return [...text.matchAll(/^\| `([\w.-]+)` \| (.+?) \|/gm)].map(([, name = '', says = '']) => [name, says]);
}
const namesOf = (section: string): readonly string[] => rowsOf(section).map(([name]) => name);

it('tells every assumption, word for word', () => {
  expect(rowsOf('Assumptions')).toEqual(Object.entries(assumptions));
});

it('tells every message once', () => {
  expect(namesOf('Messages').toSorted()).toEqual(Object.keys(messages).toSorted());
});

it('tells the phases of every lock and of every clock rule', () => {
  expect(namesOf('Critical sections')).toEqual(expect.arrayContaining([...lockNames]));
  expect(namesOf('How a clock follows another')).toEqual(Object.keys(clockAlgorithms));
});
