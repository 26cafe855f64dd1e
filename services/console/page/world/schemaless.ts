/**
 * Stands for zod in the worker. Descriptors of algorithms hold the schemas of their messages; where the whole cluster is in one
 * thread nothing is parsed, and only the names of the messages are read off them.
 */
const schema: unknown = new Proxy(() => schema, { get: () => schema });
export const z = schema;
