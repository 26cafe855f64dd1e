/**
 * The message schemas of all locks. They are separate from `shared/algorithms/locks/index.ts`, so that the simulator loads no
 * schema library.
 */
import { programMessage, type Shapes } from '../../core/schema.ts';
import { messages as central } from './central/messages.ts';
import { messages as centralLease } from './central-lease/messages.ts';
import { messages as lamport } from './lamport/messages.ts';
import { messages as maekawa } from './maekawa/messages.ts';
import { messages as raymond } from './raymond/messages.ts';
import { messages as ricartAgrawala } from './ricart-agrawala/messages.ts';
import { messages as roucairolCarvalho } from './roucairol-carvalho/messages.ts';
import { messages as suzukiKasami } from './suzuki-kasami/messages.ts';
import { upkeep } from './token/messages.ts';
import { messages as tokenRing } from './token-ring/messages.ts';

export const lockMessages = {
  ...central,
  ...centralLease,
  ...tokenRing,
  ...upkeep,
  ...lamport,
  ...ricartAgrawala,
  ...roucairolCarvalho,
  ...maekawa,
  ...suzukiKasami,
  ...raymond,
  'program.mutex': programMessage,
} satisfies Shapes;
