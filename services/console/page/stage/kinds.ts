/** How messages are told apart where there is no room for their names: by the colour of their family, and a shape for what they are. */
import type { HelloFrame } from '../../live-frames.ts';

export const families = ['clock', 'election', 'lock', 'ledger'] as const;
export type Family = (typeof families)[number];
export type Shape = 'request' | 'answer' | 'order' | 'token';

/** What is none of these asks for something. */
const shapeOfWord: Readonly<Record<string, Shape>> = {
  reply: 'answer',
  report: 'answer',
  ok: 'answer',
  accept: 'answer',
  refuse: 'answer',
  masterack: 'answer',
  accepted: 'answer',
  refused: 'answer',
  ack: 'answer',
  grant: 'answer',
  failed: 'answer',
  yield: 'answer',
  adjust: 'order',
  coordinator: 'order',
  masterup: 'order',
  quit: 'order',
  elected: 'order',
  release: 'order',
  inquire: 'order',
  token: 'token',
};

const known = new Map<string, Family>();

/** Before the first message is painted. */
export function learnFamilies(catalogue: HelloFrame['catalogue']): void {
  for (const { family, kinds } of Object.values(catalogue)) for (const kind of kinds) known.set(kind, family);
}

/** What no algorithm says is said to the ledger, or by it. */
export const familyOf = (kind: string): Family => known.get(kind) ?? 'ledger';
export const shapeOf = (kind: string): Shape => shapeOfWord[kind.slice(kind.indexOf('.') + 1)] ?? 'request';
