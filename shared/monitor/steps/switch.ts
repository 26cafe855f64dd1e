/** Tells a switch of algorithms: which members switched, and when they could use the new lock. */

import type { Mark } from '../../diagrams/types.ts';
import type { Switch } from '../facts/episodes.ts';
import { describeChangeInFull } from '../sentences/changes.ts';
import type { Fact } from '../sentences/facts.ts';
import { draftGroups, labelled } from './arrows.ts';
import { drawMarks } from './periods.ts';
import { type Explainer, type NodeLabels, type StoryStep, wordDraft } from './story.ts';

const findMissing = ({ events }: Switch, { nodes }: NodeLabels): readonly number[] =>
  nodes.flatMap(({ id, role }) => (role === 'member' && events.every(({ node }) => node !== id) ? id : []));

/** The steps, and then the whole picture. A history does not record the messages of a switch. */
function tell(episode: Switch, nodeLabels: NodeLabels): readonly StoryStep[] {
  const { cause, events, absences } = episode;
  const lanes = nodeLabels.nodes.filter(({ role }) => role === 'member');
  const marks = events.map(
    ({ kind, node, trueUs }): Mark => ({
      node,
      atUs: trueUs,
      kind: 'step',
      ...labelled({ kind: kind === 'node.opened' ? 'opens-lock' : 'switches' }),
    }),
  );
  const picture = drawMarks(lanes, marks, absences);
  const missing = findMissing(episode, nodeLabels);
  const rest: readonly Fact[] = missing.length === 0 ? [] : [{ kind: 'not-switched', nodes: missing }];
  const text: readonly Fact[] = [{ kind: 'change', change: cause }, ...rest];
  return [...draftGroups(picture), { text, picture }].map((draft) => wordDraft(draft, nodeLabels.nameOf));
}

export const switchExplainer: Explainer<Switch> = {
  headline: ({ cause }, { nameOf }) => describeChangeInFull(cause, nameOf),
  // If every member switched, a diagram would add nothing to the headline.
  figures: (episode, nodeLabels) =>
    findMissing(episode, nodeLabels).length === 0 ? [] : tell(episode, nodeLabels).slice(-1),
  story: (episode, nodeLabels) => ({ title: 'A switch', steps: tell(episode, nodeLabels) }),
};
