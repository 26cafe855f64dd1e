/**
 * Formats critical sections in the style of the lab sheet. The sheet's title mentions mutual exclusion, but the sheet
 * has no program for it.
 */
import type { Run } from '../../scenario.ts';

export const formatMutexSheet = ({ history }: Run, nameOf: (id: number) => string = String): readonly string[] =>
  history.flatMap((e) => {
    switch (e.kind) {
      case 'mutex.requested':
        return [`Process ${nameOf(e.node)} wants to enter the critical section`];
      case 'mutex.entered':
        return [`Process ${nameOf(e.node)} enters the critical section`];
      case 'mutex.written':
        return [`Process ${nameOf(e.node)} writes ${e.value}`];
      case 'mutex.exited':
        return [`Process ${nameOf(e.node)} leaves the critical section`];
      default:
        return [];
    }
  });
