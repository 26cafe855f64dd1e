/** Tells a switch of algorithms: which members switched, and when they could use the new lock. */

import { formatAll } from '../../core/text/plural.ts';
import type { Mark } from '../../simulation/diagram/types.ts';
import type { Switch } from '../journal/episodes.ts';
import { describeChangeInFull } from '../sentences/changes.ts';
import { tellGroups } from './arrows.ts';
import { drawMarks, word } from './periods.ts';
import type { Cast, StoryStep, Teller } from './story.ts';

const switches = word('switches', 'switches', 'switch');
const opens = word('opens the lock', 'opens', 'open', ' the new lock');

/** The steps, and then the whole picture. A history does not record the messages of a switch. */
function tell({ cause, events, absences }: Switch, { nodes, nameOf }: Cast): readonly StoryStep[] {
  const lanes = nodes.filter(({ role }) => role === 'member');
  const marks = events.map(
    ({ kind, node, trueUs }): Mark => ({
      node,
      atUs: trueUs,
      kind: 'step',
      ...(kind === 'node.opened' ? opens : switches),
    }),
  );
  const picture = drawMarks(lanes, marks, absences);
  const missing = lanes.filter(({ id }) => events.every(({ node }) => node !== id)).map(({ name }) => name);
  const rest = missing.length === 0 ? '' : ` ${formatAll(missing)} did not switch at that time.`;
  return [...tellGroups(picture, nameOf), { text: `${describeChangeInFull(cause, nameOf)}.${rest}`, picture }];
}

export const switchTeller: Teller<Switch> = {
  headline: ({ cause }, { nameOf }) => describeChangeInFull(cause, nameOf),
  figures: (episode, cast) => tell(episode, cast).slice(-1),
  story: (episode, cast) => ({ title: 'A switch', steps: tell(episode, cast) }),
};
