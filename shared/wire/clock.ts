/** The wire schemas of the clock synchronisation messages. */
import { clockSchemas } from '../clocks/messages.ts';
import { messageSchemas } from '../model/schema.ts';

export const clockMessages = messageSchemas(clockSchemas);
