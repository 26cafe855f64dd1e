/** The solutions of the example assignments, and three typical bugs of each. They run in this process. */
import { readFileSync } from 'node:fs';
import { launchJavaScript } from '../../services/web/coursework/program-runner/javascript.ts';
import type { Launch } from '../../shared/runtime/program/process.ts';
import type { exampleNames } from '../../shared/teaching/assignments/types.ts';

type ExampleName = (typeof exampleNames)[number];
type Edit = readonly [text: string, replacement: string];

/** Each bug is an edit of the solution, with a stage that it fails and the invariant that is reported there. */
export const exampleBugs: readonly (readonly [ExampleName, bug: string, stage: string, invariant: string, Edit])[] = [
  [
    'majority-election',
    'votes for every candidate',
    'two-candidates',
    'election.terms',
    [' && this.votedFor === null', ''],
  ],
  [
    'majority-election',
    'does not store its vote',
    'stored-vote',
    'election.terms',
    ['this.store([term, votedFor])', 'this.store([term, null])'],
  ],
  [
    'majority-election',
    'wins with half of the votes',
    'partition',
    'election.majority',
    ['.size > this', '.size >= this'],
  ],
  [
    'token-ring',
    'passes the token on while it is inside',
    'crowd',
    'mutex.exclusion',
    ["this.cancelTimer('rest');", ''],
  ],
  [
    'token-ring',
    'never lets the token rest',
    'idle',
    'program.cost',
    ["this.setTimer('rest', 0.05)", 'this.passToken()'],
  ],
  [
    'token-ring',
    'makes a new token when it suspects a node',
    'bad-links',
    'mutex.exclusion',
    ['onMessage() {', 'onSuspect() { if (this.isWaiting) this.takeToken(); } onMessage() {'],
  ],
  ['chang-roberts', 'elects the highest node', 'start', 'election.lowest', ['id < this.id', 'id > this.id']],
  [
    'chang-roberts',
    'answers every higher id with its own',
    'worst-case',
    'program.cost',
    ['else if (!this.isParticipant)', 'else'],
  ],
  [
    'chang-roberts',
    'does not skip a node that is down',
    'leader-dies',
    'election.agreement',
    ['this.sendAfter(peer, message);', ''],
  ],
];

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const library = { name: 'lockstep.mjs', text: read('../../services/starter/javascript/lockstep.mjs') };

/** `path` is a JavaScript program in this folder. The text of an edit must occur in it once. */
export function launchInProcess(path: string, ...edits: readonly Edit[]): Launch {
  let text = read(path).replace(/'[./]+services\/starter\/javascript\//, "'./");
  for (const [old, replacement] of edits) {
    if (text.split(old).length !== 2) throw new Error(`${path} does not contain "${old}" once`);
    text = text.replace(old, replacement);
  }
  return launchJavaScript({ language: 'javascript', library, main: { name: 'program.mjs', text } });
}
