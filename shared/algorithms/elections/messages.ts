/**
 * The message schemas of all elections. They are separate from `shared/algorithms/elections/index.ts`, so that the simulator loads
 * no schema library.
 */
import { programMessage, type Shapes } from '../../core/schema.ts';
import { messages as bully } from './bully/messages.ts';
import { messages as changRoberts } from './chang-roberts/messages.ts';
import { messages as hirschbergSinclair } from './hirschberg-sinclair/messages.ts';
import { messages as ring } from './ring/messages.ts';
import { messages as safeBully } from './safe-bully/messages.ts';
import { messages as timed } from './timed/messages.ts';

export const electionShapes = {
  ...bully,
  ...safeBully,
  ...ring,
  ...changRoberts,
  ...hirschbergSinclair,
  ...timed,
  'program.election': programMessage,
} satisfies Shapes;
