/** Deeds to nodes and their clocks: what they read as, what is refused, and what undoes them. */
import { describe, expect, it } from 'vitest';
import { describeNodeFault } from '../../../../shared/faults/descriptions.ts';
import { formatNodeFault, isNodeCommandName, parseNodeFaultArguments } from '../../../../shared/faults/node-fault-text.ts';
import { type NodeFault, undoActionOf } from '../../../../shared/faults/types.ts';

const known = (text: string) => ['kmc', 'mit', 'mobile'].find((name) => name === text);
const read = (line: string) => {
  const [verb = '', node = '', ...args] = line.split(' ');
  return isNodeCommandName(verb) ? parseNodeFaultArguments(verb, args, { node, known, seed: 5 }) : expect.fail(verb);
};
const deed = (line: string): NodeFault<string> => {
  const parsed = read(line);
  return parsed.ok ? parsed.fault : expect.fail(parsed.error);
};

describe('a deed to a node', () => {
  it.each([
    ['kill kmc', 'is killed', undefined],
    ['kill kmc 3s', 'is killed, for 3 s', 'runs again'],
    ['wipe kmc 3s', 'is killed, and its disk is lost, for 3 s', 'runs again'],
    ['pause kmc 500ms', 'is paused, for 0.5 s', 'goes on'],
    ['stall kmc 2s', 'stands still for 2 s', undefined],
    ['slow kmc 4 30s', 'runs 4 times slower, for 30 s', 'runs at its usual speed'],
    ['step kmc -20ms', 'its raw clock jumped by -20.000ms', undefined],
    ['leap kmc', 'its raw clock jumped by -1000.000ms', undefined],
    ['flip kmc 17', 'bit 17 of its raw clock was turned over, a jump of 131.072ms', undefined],
    ['sine kmc 50ppm 1min 2min', 'the rate of its raw clock swings by 50 ppm, once in 60 s, for 120 s', 'its raw clock runs at its steady rate'],
    ['freeze kmc 5s', 'its raw clock stands still, for 5 s', 'its raw clock runs again'],
    ['lie kmc 500ms mobile mit', 'tells mobile and mit a clock that is ahead by +500.000ms', undefined],
  ])('%s is told in a sentence, and undone by another deed', (line, says, undone) => {
    const end = undoActionOf(deed(line));
    expect([describeNodeFault(deed(line)), end && describeNodeFault(end)]).toEqual([says, undone]);
  });

  it.each([
    ['pause kmc 11min', '11min is no time that pause may last'],
    ['restart kmc 3s', 'restart does not know what to do with "3s"'],
    ['slow kmc 0.5', 'slow needs a factor from 1'],
    ['slow kmc', 'slow needs a factor from 1'],
    ['stall kmc 2min', 'at most a minute'],
    ['stall kmc', 'stall needs a time'],
    ['flip kmc 32', 'flip needs a bit'],
    ['sine kmc 50ppm 1s', '1s is no period'],
    ['drift kmc 200001', 'drift needs a rate'],
    ['step kmc 2h', 'step needs a duration'],
    ['lie kmc 5ms nobody', 'there is no nobody'],
  ])('%s is refused, and why is said', (line, why) => expect(read(line)).toMatchObject({ ok: false, error: expect.stringContaining(why) }));

  it.each([
    'kill kmc 3s',
    'restart kmc',
    'slow kmc 2.5 9s',
    'step kmc -5ms',
    'strobe kmc 5ms 3s',
    'wander kmc 5ppm',
    'sine kmc 5ppm 1min',
    'flip kmc 3',
    'lie kmc 5ms mit',
  ])('%s reads the same once it is written', (line) => {
    const [verb, ...args] = formatNodeFault(deed(line));
    expect(deed([verb, 'kmc', ...args].join(' '))).toEqual(deed(line));
  });
});
