/**
 * The identity of a program's message in a simulated run. The id travels in the message under a symbol, so it survives
 * each layer that copies the message, and no file or frame has it.
 */
const key = Symbol('message id');

export const withMessageId = <M extends object>(message: M, id: number | undefined): M =>
  id === undefined ? message : { ...message, [key]: id };

export const messageIdOf = (message: object): number | undefined => (message as { [key]?: number })[key];

export function withoutMessageId<M extends object>(message: M): M {
  const { [key]: _, ...rest } = message as M & { [key]?: number };
  return rest as M;
}
