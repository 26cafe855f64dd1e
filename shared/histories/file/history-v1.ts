/**
 * Converts the events of a version 1 history file to the current format. The migration copies recorded values to their
 * current fields and removes nothing. A value that version 1 did not record stays absent. The migration is idempotent.
 */
import { z } from 'zod';
import { type Fields, isObject } from '../../core/json.ts';
import { count, id } from '../../core/schema.ts';
import { eventSchema } from '../../runtime/wire/event-schema.ts';
import { events } from '../../runtime/wire/events.ts';
import { messages } from '../../runtime/wire/messages.ts';

interface Migration {
  readonly add?: (message: Fields) => Fields;
  /** Fields of the current message that version 1 did not record, or recorded in another shape. */
  readonly lacks?: readonly string[];
}

const highest: Migration = { add: ({ floor }) => ({ highest: floor }) };
const time: Migration = { add: ({ timestamp }) => ({ time: timestamp }) };
const epoch: Migration = { add: ({ term }) => ({ epoch: term }) };
const withoutEpoch: Migration = { lacks: ['epoch'] };
const token: Migration = {
  add: ({ token }) => (isObject(token) ? { epoch: token.epoch, hop: token.hop, count: token.count } : {}),
};

const migrations: ReadonlyMap<unknown, Migration> = new Map(
  Object.entries({
    'cristian.reply': { lacks: ['origin', 'arrived', 'frequency'] },
    'berkeley.report': { lacks: ['incarnation', 'origin', 'arrived', 'corrected', 'frequency'] },
    'berkeley.adjust': { lacks: ['incarnation', 'frequency', 'asOf', 'steady'] },
    'bully.ok': highest,
    'bully.refuse': highest,
    'central.request': withoutEpoch,
    'central.grant': epoch,
    'central.release': withoutEpoch,
    'central-lease.request': withoutEpoch,
    'central-lease.grant': epoch,
    'central-lease.renew': epoch,
    'central-lease.release': withoutEpoch,
    'lamport.request': time,
    'ricart-agrawala.request': time,
    'roucairol-carvalho.request': time,
    'maekawa.request': time,
    'suzuki-kasami.request': { lacks: ['time', 'epoch'] },
    'suzuki-kasami.token': { ...token, lacks: ['served', 'queue'] },
    'token-ring.token': token,
    'raymond.token': token,
    'mutex.census': { add: () => ({ kind: 'mutex.locate' }) },
    'mutex.report': { lacks: ['at', 'ended'] },
    'ledger.refused': { lacks: ['generation'] },
  } satisfies Readonly<Record<string, Migration>>),
);

/**
 * Version 1 corrected only the time of a clock, never its rate. In current terms, that is the discipline `offset`, with
 * no frequency correction.
 */
export function migrateVersion1(event: Fields): Fields {
  const { kind, message } = event;
  if (kind === 'clock.line') return { ...event, frequencyPpm: 0 };
  if (kind === 'node.switched') return { ...event, discipline: 'offset' };
  if (!isObject(message)) return event;
  const added =
    message.kind === 'node.switch' ? { discipline: 'offset' } : migrations.get(message.kind)?.add?.(message);
  return added === undefined ? event : { ...event, message: { ...message, ...added } };
}

const retiredMessages = z.looseObject({
  kind: z.enum(['mutex.hello', 'mutex.welcome', 'mutex.again', 'mutex.awaited', 'mutex.ack']),
});
const message = z.discriminatedUnion('kind', [
  retiredMessages,
  ...Object.entries(messages).map(([kind, { shape }]) => {
    const lacks = migrations.get(kind)?.lacks ?? [];
    return z.looseObject(Object.fromEntries(Object.entries(shape).filter(([field]) => !lacks.includes(field))));
  }),
]);

/** The schemas of migrated events that differ from the current ones, by kind. */
export const version1Schemas: Readonly<Record<string, z.ZodType>> = {
  'message.sent': events['message.sent'].extend({ message }),
  'message.received': events['message.received'].extend({ message }),
  'message.dropped': events['message.dropped'].extend({ message }),
  'message.unanswered': events['message.unanswered'].extend({ message }),
  'mutex.asked-again': eventSchema('mutex.asked-again', { request: count, of: z.array(id) }),
};
