/** What operators may order of a node's protocol, and what is refused, in words that say what would do. */
import { describe, expect, it } from 'vitest';
import { parseCluster } from '../../../../../services/common/cluster.ts';
import { parseNodeCommand } from '../../../../../services/common/control/commands.ts';

const parsed = parseCluster('1=kmc@kmc:4100,2=mit@mit:4100');
const order = (verb: string, ...args: readonly string[]) =>
  parseNodeCommand(verb, args, parsed.ok ? parsed.cluster : expect.fail(parsed.errors.join()));
const commanded = (command: object) => ({ ok: true, order: { kind: 'command', command } });

it('enter is given to the lock', () => {
  expect(order('enter')).toEqual(commanded({ kind: 'mutex.enter' }));
});

it.each([
  ['enter', 'now'],
  ['thaw', '5'],
  ['step', '5ms', '2s'],
])('%s is not done where more is said than it can mean: %s', (verb, ...args) => {
  expect(order(verb, ...args)).toEqual({ ok: false, error: expect.stringContaining(`${verb} does not know what to do with "${args.at(-1)}"`) });
});

it.each(['constructor', '__proto__', 'hasOwnProperty'])('%s is no verb, although every object has it', (verb) => {
  expect(order(verb)).toEqual({ ok: false, error: expect.stringMatching(`^a node knows no verb "${verb}"`) });
});

describe('switch', () => {
  it('leaves what is not named as it is', () => {
    expect(order('switch', 'election=ring')).toEqual(commanded({ kind: 'node.switch', election: 'ring' }));
    expect(order('switch', 'clock=cristian', 'mutex=raymond', 'mode=safe')).toEqual(
      commanded({ kind: 'node.switch', clock: 'cristian', mutex: 'raymond', mode: 'safe' }),
    );
  });

  it('takes a lock away', () => {
    expect(order('switch', 'mutex=off')).toEqual(commanded({ kind: 'node.switch', mutex: null }));
  });

  it.each([
    [[]],
    [['election']],
    [['election=']],
    [['election=raymond']],
    [['lock=raymond']],
    [['election=ring', 'clock=sundial']],
    [['clock=off']],
    [['mutex=central=x']],
    [['constructor=name']],
    [['election=ring', 'election=bully']],
  ])('refuses %j, and says what there is', (args) =>
    expect(order('switch', ...args)).toEqual({
      ok: false,
      error: expect.stringMatching(/^switch needs what to run instead: .*election=bully\|ring\|.*mutex=.*raymond.*\|off/),
    }),
  );
});
