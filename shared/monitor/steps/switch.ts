/** Tells a switch of algorithms: which members switched, and when they could use the new lock. */

import type { Mark } from '../../simulation/diagram/types.ts';
import type { Switch } from '../journal/episodes.ts';
import { describeChangeInFull } from '../sentences/changes.ts';
import type { Fact } from '../sentences/facts.ts';
import { draftGroups, labelled } from './arrows.ts';
import { drawMarks } from './periods.ts';
import { type Cast, type StoryStep, type Teller, wordDraft } from './story.ts';

/** The steps, and then the whole picture. A history does not record the messages of a switch. */
function tell({ cause, events, absences }: Switch, { nodes, nameOf }: Cast): readonly StoryStep[] {
  const lanes = nodes.filter(({ role }) => role === 'member');
  const marks = events.map(
    ({ kind, node, trueUs }): Mark => ({
      node,
      atUs: trueUs,
      kind: 'step',
      ...labelled({ kind: kind === 'node.opened' ? 'opens-lock' : 'switches' }),
    }),
  );
  const picture = drawMarks(lanes, marks, absences);
  const missing = lanes.map(({ id }) => id).filter((id) => events.every(({ node }) => node !== id));
  const rest: readonly Fact[] = missing.length === 0 ? [] : [{ kind: 'not-switched', nodes: missing }];
  const text: readonly Fact[] = [{ kind: 'change', change: cause }, ...rest];
  return [...draftGroups(picture), { text, picture }].map((draft) => wordDraft(draft, nameOf));
}

export const switchTeller: Teller<Switch> = {
  headline: ({ cause }, { nameOf }) => describeChangeInFull(cause, nameOf),
  figures: (episode, cast) => tell(episode, cast).slice(-1),
  story: (episode, cast) => ({ title: 'A switch', steps: tell(episode, cast) }),
};
