/** Validates the frames (WebSocket messages) that a console sends to a node over `/history`. */

import { z } from 'zod';
import { parseJson } from '../../../shared/core/json.ts';

const frame = z.discriminatedUnion('type', [
  /**
   * `most` is the maximum number of characters of past events that the console accepts. If there are more, the node
   * sends only the newest.
   */
  z.strictObject({ type: z.literal('resume'), since: z.int().min(0), most: z.int().min(0).optional() }),
  z.strictObject({
    type: z.literal('command'),
    id: z.string().max(64),
    verb: z.string().max(64),
    args: z.array(z.union([z.string().max(256), z.number()])).max(16),
  }),
]);

/** Returns `undefined` for an invalid frame. */
export const decodeConsoleFrame = (text: string): z.infer<typeof frame> | undefined =>
  frame.safeParse(parseJson(text)).data;
