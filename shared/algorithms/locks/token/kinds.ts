/**
 * The message kinds that every token lock sends to find and replace a lost token. Their schemas are in
 * `shared/algorithms/locks/token/messages.ts`.
 */
import type { Upkeep } from './messages.ts';

export const upkeep: readonly Upkeep['kind'][] = ['mutex.locate', 'mutex.report', 'mutex.renewed'];
