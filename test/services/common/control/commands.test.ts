/** Parsing of the commands that a node accepts. An error says what would be valid. */
import { describe, expect, it } from 'vitest';
import { parseCluster } from '../../../../services/common/cluster.ts';
import { parseNodeCommand } from '../../../../services/common/control/commands.ts';

const parsed = parseCluster('1=kmc@kmc:4100,2=mit@mit:4100');
const parse = (name: string, ...args: readonly string[]) =>
  parseNodeCommand(name, args, parsed.ok ? parsed.cluster : expect.fail(parsed.errors.join()));
const accepted = (command: object) => ({ ok: true, request: { kind: 'command', command } });

it('enter is a command for the lock', () => {
  expect(parse('enter')).toEqual(accepted({ kind: 'mutex.enter' }));
});

it.each([
  ['enter', ['now'], 'enter takes no arguments, but got "now"'],
  ['thaw', ['5'], 'thaw has an unexpected argument "5"'],
  ['step', ['5ms', '2s'], 'step has an unexpected argument "2s"'],
])('%s rejects the last of the arguments %j', (name, args, error) => {
  expect(parse(name, ...args)).toEqual({ ok: false, error: expect.stringContaining(error) });
});

it.each(['constructor', '__proto__', 'hasOwnProperty'])(
  '%s is not a command, although every object has that property',
  (name) => {
    expect(parse(name)).toEqual({ ok: false, error: expect.stringMatching(`^a node has no command "${name}"`) });
  },
);

describe('switch', () => {
  it('changes only the named algorithms', () => {
    expect(parse('switch', 'election=ring')).toEqual(accepted({ kind: 'node.switch', election: 'ring' }));
    expect(parse('switch', 'clock=cristian', 'mutex=raymond', 'mode=safe')).toEqual(
      accepted({ kind: 'node.switch', clock: 'cristian', mutex: 'raymond', mode: 'safe' }),
    );
  });

  it('turns the lock off', () => {
    expect(parse('switch', 'mutex=off')).toEqual(accepted({ kind: 'node.switch', mutex: null }));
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
  ])('rejects %j, and lists the choices', (args) =>
    expect(parse('switch', ...args)).toEqual({
      ok: false,
      error: expect.stringMatching(
        /^switch needs one or more of these, each at most once: .*election=bully\|ring\|.*mutex=.*raymond.*\|off/,
      ),
    }),
  );
});
