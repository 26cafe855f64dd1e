import type { Election } from '../../facts/episodes.ts';
import { describeFact } from '../../sentences/facts.ts';
import { type Explainer, type NodeLabels, wordDraft } from '../story.ts';
import { type DrawnElection, drawElection } from './drawn.ts';
import { captionOf, countByKind, headlineOf } from './facts.ts';
import { tellElection } from './story.ts';

const whole = Number.POSITIVE_INFINITY;
const fontSize = 13;

function draw(election: Election, { nodes, nameOf }: NodeLabels, width: number, isFigure = false): DrawnElection {
  const lanes = nodes.filter(({ role }) => role === 'member');
  return drawElection(election, whole, lanes, nameOf, width, fontSize, { isFigure });
}

export const electionExplainer: Explainer<Election> = {
  headline: (election, { nameOf }) => describeFact(headlineOf(election), nameOf),
  figures(election, nodeLabels, width) {
    const { picture, omission: note } = draw(election, nodeLabels, width, true);
    return [wordDraft({ text: captionOf(election), picture, working: countByKind(election), note }, nodeLabels.nameOf)];
  },
  story: (election, nodeLabels, width) =>
    tellElection(election, draw(election, nodeLabels, width), whole, nodeLabels.nameOf),
};
