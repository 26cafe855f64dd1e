/** What pages say to the control room, checked where it comes in. */
import { z } from 'zod';
import type { PageFrame } from './live-frames.ts';

const pageFrame = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('auth'), token: z.string().max(128).optional() }),
  z.strictObject({ type: z.literal('resume'), seq: z.int().min(0), epoch: z.int().min(0).optional() }),
  z.strictObject({ type: z.literal('want'), messagesSinceUs: z.int().min(0) }),
  z.strictObject({ type: z.literal('rate'), hz: z.number().min(0.1).max(10) }),
]);

/** `undefined` for what is no frame. */
export function decodePageFrame(text: string): PageFrame | undefined {
  try {
    const parsed = pageFrame.safeParse(JSON.parse(text));
    return parsed.success ? (parsed.data as PageFrame) : undefined;
  } catch {
    return undefined;
  }
}
