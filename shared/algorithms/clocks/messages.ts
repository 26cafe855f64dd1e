/**
 * The message schemas of all clock algorithms. They are separate from `index.ts`, so that the simulator loads no schema
 * library.
 */
import { programMessage, type Shapes } from '../../core/schema.ts';
import { messages as berkeley } from './berkeley/messages.ts';
import { messages as cristian } from './cristian/messages.ts';
import type { ClockKind } from './index.ts';

export const clockSchemas = {
  ...cristian,
  ...berkeley,
  'program.clock': programMessage,
} satisfies Shapes<ClockKind>;
