import type { Election } from '../../journal/episodes.ts';
import { describeInFull, describeOutcome } from '../../sentences/election.ts';
import type { Cast, Teller } from '../story.ts';
import { isRunning } from './diagram.ts';
import { type DrawnElection, drawElection } from './drawn.ts';
import { countByKind, tellElection } from './story.ts';

const whole = Number.POSITIVE_INFINITY;
const fontSize = 13;

function draw(election: Election, { nodes, nameOf }: Cast, width: number, isFigure = false): DrawnElection {
  const lanes = nodes.filter(({ role }) => role === 'member');
  return drawElection(election, whole, lanes, nameOf, width, fontSize, { isFigure });
}

export const electionTeller: Teller<Election> = {
  headline: (election, { nameOf }) =>
    isRunning(election, whole) ? 'An election is running' : describeOutcome(election, nameOf),
  figures(election, cast, width) {
    const { picture, note } = draw(election, cast, width, true);
    return [{ text: describeInFull(election, cast.nameOf), picture, working: countByKind(election), note }];
  },
  story: (election, cast, width) => tellElection(election, draw(election, cast, width), whole, cast.nameOf),
};
