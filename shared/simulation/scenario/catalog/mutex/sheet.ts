/**
 * Formats critical sections in the style of the lab sheet. The sheet's title mentions mutual exclusion, but the sheet
 * has no program for it.
 */
import type { Run } from '../../scenario.ts';

export const formatMutexSheet = ({ history }: Run): readonly string[] =>
  history.flatMap((e) => {
    switch (e.kind) {
      case 'mutex.requested':
        return [`Process ${e.node} wants to enter the critical section`];
      case 'mutex.entered':
        return [`Process ${e.node} enters the critical section`];
      case 'mutex.written':
        return [`Process ${e.node} writes ${e.value}`];
      case 'mutex.exited':
        return [`Process ${e.node} leaves the critical section`];
      default:
        return [];
    }
  });
