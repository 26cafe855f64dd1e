/** How messages are told apart where there is no room for their names: by the colour of their family, and a shape for what they are. */
export const families = ['clock', 'election', 'lock', 'ledger'] as const;
export type Family = (typeof families)[number];
export type Shape = 'request' | 'answer' | 'order' | 'token';

const familyOfAlgorithm: Readonly<Record<string, Family>> = {
  cristian: 'clock',
  berkeley: 'clock',
  marzullo: 'clock',
  bully: 'election',
  ring: 'election',
  'chang-roberts': 'election',
  'hirschberg-sinclair': 'election',
  timed: 'election',
  ledger: 'ledger',
};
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

const parts = (kind: string): readonly [string, string] => [kind.slice(0, kind.indexOf('.')), kind.slice(kind.indexOf('.') + 1)];

/** Asked for each message that is painted. */
const known = new Map<string, Family>();

/** Every other algorithm guards the critical section. */
export function familyOf(kind: string): Family {
  const family = known.get(kind) ?? familyOfAlgorithm[parts(kind)[0]] ?? 'lock';
  if (!known.has(kind)) known.set(kind, family);
  return family;
}
export const shapeOf = (kind: string): Shape => shapeOfWord[parts(kind)[1]] ?? 'request';
