/** The text format, untrusted text, and rate-limited messages. */
import { describe, expect, it } from 'vitest';
import { createLogThrottle } from '../../../services/common/log.ts';
import { formatLogLine, sanitise } from '../../../services/common/log-text.ts';

const text = (fields) =>
  formatLogLine(
    JSON.stringify({ level: 'info', time: '2030-01-02T03:04:05.678Z', node: 'kmc', msg: 'stopped', ...fields }),
  );

describe('a text line', () => {
  it.each([
    [{ event: 'node.stopped', peer: 'mit' }, '03:04:05.678 INFO  kmc: stopped\n'],
    [{ level: 'warn', times: 12 }, '03:04:05.678 WARN  kmc: stopped (12 times since the last such line)\n'],
    [{ level: 'debug', event: { kind: 'a', by: 1 } }, '03:04:05.678 DEBUG kmc: stopped {"kind":"a","by":1}\n'],
    [
      { level: 'fatal', err: { stack: 'Error: x\n at y' } },
      '03:04:05.678 FATAL kmc: stopped\n    Error: x\n     at y\n',
    ],
    [{ time: undefined, node: undefined }, 'INFO  stopped\n'],
  ])('formats %o', (fields, expected) => expect(text(fields)).toBe(expected));

  it('cannot be split or coloured by its message', () => {
    expect(text({ msg: 'a\nb\u001b[31m' })).toBe('03:04:05.678 INFO  kmc: a?b?[31m\n');
  });
});

describe('untrusted text in a log', () => {
  it('has no control characters, and is shortened', () => {
    expect(sanitise('a\u001b[31mb\u202ec\n')).toBe('a?[31mb?c?');
    expect(sanitise('x'.repeat(1_000))).toHaveLength(256);
  });
});

it('a throttled message is logged at once, and then at intervals with its count', () => {
  let now = 0;
  const logged: unknown[] = [];
  const throttle = createLogThrottle(() => now);
  for (; now < 25_000; now += 10) throttle('replay', (since) => logged.push(since));
  throttle('timeout', (since) => logged.push(since));
  expect(logged).toEqual([{}, { times: 1_000 }, { times: 1_000 }, {}]);
});
