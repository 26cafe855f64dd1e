/** The message that the viewer has chosen, and what it has to do with all others. */
import { computed, signal } from '@preact/signals';
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import { coneAround } from '../analysis/cone.ts';
import { historyOf } from '../connection/api.ts';
import type { Message } from '../history/messages.ts';
import { store } from '../state/model.ts';
import { wake } from '../state/motion.ts';

/** What lies further away from it is not looked at. */
const furthestUs = 3_000_000;
/** In a busy cluster it is less, so that all of it can be fetched. */
const mostMessages = 2_000;

/** With the events around it. */
export const chosenMessage = signal<{ readonly message: Message; readonly told: readonly ConsoleEvent[] } | undefined>(undefined);
/** Whether a cone leaves heartbeats out. */
export const isDrawnOnly = signal(false);
/** There is none for a message whose events the control room keeps no more, or did not send. */
export const chosenCone = computed(() => chosenMessage.value && coneAround(chosenMessage.value.message, chosenMessage.value.told, isDrawnOnly.value));
let asked = 0;

/** Fetches what was told around the message; nothing is chosen without one. */
export async function choose(message: Message | undefined): Promise<void> {
  asked += 1;
  const asking = asked;
  chosenMessage.value = undefined;
  wake();
  if (message === undefined) return;
  const { sentUs, delayUs } = message;
  const { messages } = store;
  const near = messages.countBetween(sentUs - furthestUs, sentUs + furthestUs) + (messages.omittedBefore(sentUs) * 2 * furthestUs) / 1e6;
  const aroundUs = furthestUs * Math.min(1, mostMessages / near);
  const told = await historyOf(sentUs - aroundUs, sentUs + delayUs + aroundUs).then(
    ({ events }) => events,
    () => [],
  );
  if (asking !== asked) return;
  chosenMessage.value = { message, told };
  wake();
}
