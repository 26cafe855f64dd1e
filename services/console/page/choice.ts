/** The message that the viewer has chosen, and what it has to do with all others. */
import { signal } from '@preact/signals';
import { historyOf } from './api.ts';
import type { Cone } from './cone.ts';
import { wake } from './motion.ts';
import type { Message } from './time/messages.ts';

/** What lies further away from it is not looked at. */
const aroundUs = 3_000_000;

export const chosenCone = signal<Cone | undefined>(undefined);
let asked = 0;

/** Fetches what was told around the message; nothing is chosen without one. */
export async function choose(message: Message | undefined): Promise<void> {
  asked += 1;
  const asking = asked;
  chosenCone.value = undefined;
  wake();
  if (message === undefined) return;
  const { sentUs, delayUs } = message;
  const [{ coneAround }, told] = await Promise.all([import('./cone.ts'), historyOf(sentUs - aroundUs, sentUs + delayUs + aroundUs)]);
  if (asking !== asked) return;
  chosenCone.value = coneAround(message, told);
  wake();
}
