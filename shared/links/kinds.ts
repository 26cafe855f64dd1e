/** The message kinds that sessions send. Their schemas are in `shared/links/messages.ts`. */
export const sessionKinds: readonly string[] = ['session.hello', 'session.ack', 'session.resent'];
