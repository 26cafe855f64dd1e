import { expect, it } from 'vitest';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { dispatchTo } from '../../helpers/unit/dispatch.ts';

it('`readsMessage` selects the sends and receipts of its own handlers, and hides nothing else', () => {
  const calls: string[] = [];
  const log = (name: string) => () => calls.push(name);
  const dispatch = dispatchTo([
    {
      readsMessage: (kind) => kind === 'bully.ok',
      each: log('each'),
      'message.sent': log('sent'),
      'message.received': log('received'),
      'message.dropped': log('dropped'),
    },
    { 'message.sent': log('other') },
  ]);
  const callsFor = (kind: string, message: string): string => {
    dispatch({ kind, message: { kind: message } } as HistoryEvent);
    return calls.splice(0).join(' ');
  };
  expect(callsFor('message.sent', 'bully.ok')).toBe('each sent other');
  expect(callsFor('message.sent', 'ledger.write')).toBe('each other');
  expect(callsFor('message.received', 'bully.ok')).toBe('each received');
  expect(callsFor('message.received', 'ledger.write')).toBe('each');
  expect(callsFor('message.dropped', 'ledger.write')).toBe('each dropped');
});
