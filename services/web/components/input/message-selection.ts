/** The selected message and its causal cone (its causal past and future). */
import { computed, signal } from '@preact/signals';
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import { coneAround } from '../../data/analysis/cone.ts';
import { fetchHistorySpan } from '../../data/connection/api.ts';
import type { Message } from '../../data/history/messages.ts';
import { requestRepaint } from '../../data/state/animation.ts';
import { store } from '../../data/state/model.ts';

/** Events that are more than this time before or after the message are ignored. */
const maxDistanceUs = 3_000_000;
/**
 * In a busy cluster, the time window is shortened until it has about this many messages, so that all its events can be
 * fetched.
 */
const maxMessages = 2_000;

/** The selected message, with the events around it. */
export const selectedMessage = signal<
  { readonly message: Message; readonly events: readonly ConsoleEvent[] } | undefined
>(undefined);
/** Whether the cone ignores heartbeats, which are not drawn. */
export const isDrawnOnly = signal(false);
/** `undefined` if the console has discarded the message's events or did not send them. */
export const selectedCone = computed(
  () =>
    selectedMessage.value && coneAround(selectedMessage.value.message, selectedMessage.value.events, isDrawnOnly.value),
);
let latestRequest = 0;

/** Selects a message and fetches the events around it. `undefined` clears the selection. */
export async function selectMessage(message: Message | undefined): Promise<void> {
  latestRequest += 1;
  const request = latestRequest;
  selectedMessage.value = undefined;
  requestRepaint();
  if (message === undefined) return;
  const { sentUs, delayUs } = message;
  const { messages } = store;
  const nearbyCount =
    messages.countBetween(sentUs - maxDistanceUs, sentUs + maxDistanceUs) +
    (messages.omittedBefore(sentUs) * 2 * maxDistanceUs) / 1e6;
  const aroundUs = maxDistanceUs * Math.min(1, maxMessages / nearbyCount);
  const nearbyEvents = await fetchHistorySpan(sentUs - aroundUs, sentUs + delayUs + aroundUs).then(
    ({ events }) => events,
    () => [],
  );
  if (request !== latestRequest) return;
  selectedMessage.value = { message, events: nearbyEvents };
  requestRepaint();
}
