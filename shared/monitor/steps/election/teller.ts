import type { Election } from '../../facts/episodes.ts';
import { describeFact } from '../../sentences/facts.ts';
import { type Cast, type Teller, wordDraft } from '../story.ts';
import { type DrawnElection, drawElection } from './drawn.ts';
import { captionOf, countByKind, headlineOf } from './facts.ts';
import { tellElection } from './story.ts';

const whole = Number.POSITIVE_INFINITY;
const fontSize = 13;

function draw(election: Election, { nodes, nameOf }: Cast, width: number, isFigure = false): DrawnElection {
  const lanes = nodes.filter(({ role }) => role === 'member');
  return drawElection(election, whole, lanes, nameOf, width, fontSize, { isFigure });
}

export const electionTeller: Teller<Election> = {
  headline: (election, { nameOf }) => describeFact(headlineOf(election), nameOf),
  figures(election, cast, width) {
    const { picture, omission: note } = draw(election, cast, width, true);
    return [wordDraft({ text: captionOf(election), picture, working: countByKind(election), note }, cast.nameOf)];
  },
  story: (election, cast, width) => tellElection(election, draw(election, cast, width), whole, cast.nameOf),
};
