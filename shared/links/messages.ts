/** What sessions add to the messages of a protocol, and say besides: counted apart, as housekeeping. */
import { z } from 'zod';
import { count, own, type Shapes } from '../model/schema.ts';

export const header = z.strictObject({ start: own, to: count, session: count, knew: z.boolean(), seq: count, heard: count });
const greeting = { link: header, of: z.string().max(32) };

/** `said` is the schema of any message that may be sent again. */
export const sessionMessages = <M extends z.ZodType>(said: M) =>
  ({
    'session.hello': greeting,
    'session.ack': greeting,
    'session.resent': { link: header, message: said },
  }) satisfies Shapes;
