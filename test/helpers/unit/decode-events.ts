import { decodeNodeFrame } from '../../../services/console/protocol/node-frames.ts';

/** The frame that the console reads if a node of its own version and host sends these events. */
export function decodeEvents(events, sender) {
  const frame = decodeNodeFrame(JSON.stringify({ type: 'events', events }), { ...sender, aheadUs: 0 });
  if (frame?.type !== 'events') throw new Error('no events');
  return frame;
}
