/** The message that the viewer has chosen, and what it has to do with all others. */
import { signal } from '@preact/signals';
import { historyOf } from './api.ts';
import { type Cone, coneAround } from './cone.ts';
import { store } from './model.ts';
import { wake } from './motion.ts';
import type { Message } from './time/messages.ts';

/** What lies further away from it is not looked at. */
const furthestUs = 3_000_000;
/** In a busy cluster it is less, so that all of it can be fetched. */
const mostMessages = 2_000;

export const chosenCone = signal<Cone | undefined>(undefined);
/** A message that was chosen, and whose events the control room keeps no more or did not send. */
export const unknownCone = signal<Message | undefined>(undefined);
let asked = 0;

/** Fetches what was told around the message; nothing is chosen without one. */
export async function choose(message: Message | undefined): Promise<void> {
  asked += 1;
  const asking = asked;
  chosenCone.value = undefined;
  unknownCone.value = undefined;
  wake();
  if (message === undefined) return;
  const { sentUs, delayUs } = message;
  const { messages } = store;
  const near = messages.countBetween(sentUs - furthestUs, sentUs + furthestUs) + (messages.omittedBefore(sentUs) * 2 * furthestUs) / 1e6;
  const aroundUs = furthestUs * Math.min(1, mostMessages / near);
  const told = await historyOf(sentUs - aroundUs, sentUs + delayUs + aroundUs).catch(() => []);
  if (asking !== asked) return;
  chosenCone.value = coneAround(message, told);
  if (chosenCone.peek() === undefined) unknownCone.value = message;
  wake();
}
