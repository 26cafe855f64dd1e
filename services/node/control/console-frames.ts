/** What a console says to a node over `/history`, checked where it comes in. */
import { z } from 'zod';

const frame = z.discriminatedUnion('type', [
  /** `most`: how many characters of what is past the console has room for; the newest are sent. */
  z.strictObject({ type: z.literal('resume'), since: z.int().min(0), most: z.int().min(0).optional() }),
  z.strictObject({
    type: z.literal('command'),
    id: z.string().max(64),
    verb: z.string().max(64),
    args: z.array(z.union([z.string().max(256), z.number()])).max(16),
  }),
]);

/** `undefined` for what is no frame. */
export function decodeConsoleFrame(text: string): z.infer<typeof frame> | undefined {
  try {
    return frame.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}
