/** Node and clock faults: how they are parsed, described and undone, and which are refused. */
import { describe, expect, it } from 'vitest';
import { explainFault, explainNodeFault } from '../../../../shared/runtime/faults/descriptions.ts';
import {
  formatNodeFault,
  isNodeCommandName,
  parseNodeFaultArguments,
} from '../../../../shared/runtime/faults/node-fault-text.ts';
import { type NodeFault, undoActionOf } from '../../../../shared/runtime/faults/types.ts';

const known = (text: string) => ['kmc', 'mit', 'mobile'].find((name) => name === text);
const read = (line: string) => {
  const [verb = '', node = '', ...args] = line.split(' ');
  return isNodeCommandName(verb) ? parseNodeFaultArguments(verb, args, { node, known, seed: 5 }) : expect.fail(verb);
};
const faultOf = (line: string): NodeFault<string> => {
  const parsed = read(line);
  return parsed.ok ? parsed.fault : expect.fail(parsed.error);
};

describe('a node fault', () => {
  it.each([
    ['kill kmc', 'is down', undefined],
    ['kill kmc 3s', 'is down, for 3 s', 'runs again'],
    ['wipe kmc 3s', 'is down, and its disk is lost, for 3 s', 'runs again'],
    ['pause kmc 500ms', 'is paused, for 500 ms', 'resumes'],
    ['stall kmc 2s', 'stalls for 2 s', undefined],
    ['slow kmc 4 30s', 'runs 4 times slower, for 30 s', 'runs at normal speed'],
    ['step kmc -20ms', 'its raw clock jumped by -20.00 ms', undefined],
    ['leap kmc', 'its raw clock jumped by -1000.0 ms', undefined],
    ['flip kmc 17', 'bit 17 of its raw clock was flipped, a jump of 131 ms', undefined],
    [
      'sine kmc 50ppm 1min 2min',
      'the rate of its raw clock oscillates by 50 ppm, with a period of 1 min, for 2 min',
      'its raw clock runs at its steady rate',
    ],
    ['freeze kmc 5s', 'its raw clock is frozen, for 5 s', 'its raw clock runs again'],
    ['lie kmc 500ms mobile mit', 'sends mobile and mit a clock reading that is ahead by +500.0 ms', undefined],
  ])('%s is described in a sentence, and so is the action that undoes it', (line, description, undone) => {
    const end = undoActionOf(faultOf(line));
    expect([String(explainNodeFault(faultOf(line))), end && String(explainNodeFault(end))]).toEqual([
      description,
      undone,
    ]);
  });

  it.each([
    ['stall kmc 2s', /^kmc stalls/],
    ['pause kmc 2s', /^kmc is paused/],
  ])('%s has its duration in a trace only if it ends as stated', (line, fact) => {
    const [withEnd, withoutEnd] = [true, false].map((hasEnd) => String(explainFault(faultOf(line), hasEnd)));
    expect([withEnd, withoutEnd]).toEqual([expect.stringMatching(fact), expect.stringMatching(fact)]);
    expect([withEnd.includes('2 s'), withoutEnd.includes('2 s')]).toEqual([true, false]);
  });

  it.each([
    ['pause kmc 11min', '11min is not a valid duration for pause'],
    ['restart kmc 3s', 'restart has an unexpected argument "3s"'],
    ['slow kmc 0.5', 'slow needs a factor from 1'],
    ['slow kmc', 'slow needs a factor from 1'],
    ['stall kmc 2min', 'at most a minute'],
    ['stall kmc', 'stall needs a duration'],
    ['flip kmc 32', 'flip needs a bit'],
    ['sine kmc 50ppm 1s', '1s is not a valid period'],
    ['drift kmc 200001', 'drift needs a rate'],
    ['step kmc 2h', 'step needs a duration'],
    ['lie kmc 5ms nobody', 'there is no node nobody'],
  ])('%s is refused with a reason', (line, why) =>
    expect(read(line)).toMatchObject({ ok: false, error: expect.stringContaining(why) }),
  );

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
  ])('%s is unchanged after formatting and parsing', (line) => {
    const [verb, ...args] = formatNodeFault(faultOf(line));
    expect(faultOf([verb, 'kmc', ...args].join(' '))).toEqual(faultOf(line));
  });
});
