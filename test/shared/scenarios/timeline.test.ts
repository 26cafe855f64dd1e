/** The command parser, as timelines use it. */
import { describe, expect, it } from 'vitest';
import { seconds } from '../../../shared/core/time.ts';
import { planNemesis } from '../../../shared/runtime/faults/nemesis.ts';
import { messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { commandNames } from '../../../shared/scenarios/command-names.ts';
import { parseClusterCommand } from '../../../shared/scenarios/command-parser.ts';
import { commandOf } from '../../../shared/scenarios/text.ts';
import { parseLinkLine, parseTimelineLine } from '../../../shared/scenarios/timeline.ts';

const nodes = ['kmc', 'mit', 'sols', 'P4', 'h', 'mobile'].map((name, i) => ({
  id: i + 1,
  name,
  role: name === 'mobile' ? 'device' : 'member',
}));
const context = { nodes, seed: 9, messages: messageKinds };

function entriesOf(line: string, more = {}) {
  const parsed = parseTimelineLine(line, { ...context, ...more });
  return parsed.ok ? parsed.entries : expect.fail(parsed.error);
}
const canonical = (line: string) =>
  entriesOf(line).map((entry) => [`${entry.at / 1e6}s`, commandOf(entry).verb, ...commandOf(entry).args].join(' '));

describe('a timeline line', () => {
  it.each([
    ['2s drop bully.ok kmc:mit', '2s lose kmc:mit 1 message=bully.ok nth=1'],
    ['2s drop Ricart_Agrawala.Reply --nth 2 --for 1s', '2s lose all 1 1000000us message=ricart-agrawala.reply nth=2'],
    ['3s crash MIT', '3s crash mit'],
    ['4s wipe mit --for 3s', '4s wipe mit 3000000us'],
    ['4s wipe --for=3s mit', '4s wipe mit 3000000us'],
    ['4s pause 2 3s', '4s pause mit 3000000us'],
    ['5s elect --from kmc', '5s elect kmc'],
    ['5s elect kmc', '5s elect kmc'],
    ['5s elect', '5s elect'],
    ['5s enter p4 --within 10s', '5s enter P4'],
    ['1s switch --election Ring --mutex ricart_agrawala', '1s switch election=ring mutex=ricart-agrawala'],
    ['1s switch kmc mutex=OFF', '1s switch kmc mutex=off'],
    ['6 s Partition KMC, MIT / sols 6 s', '6s partition kmc,mit/sols 6000000us'],
    ['6s partition kmc/mit --one-way --FOR 2 seconds', '6s partition kmc:mit 2000000us'],
    ['6s partition kmc > mit', '6s partition kmc:mit'],
    [
      '1s delay ALL Uniform:5 ms:9 ms --message bully.ok --nth 1',
      '1s delay all uniform:5000us:9000us message=bully.ok nth=1',
    ],
    ['1s drift kmc -50 PPM', '1s drift kmc -50ppm'],
    ['1s step kmc -2 s', '1s step kmc -2000000us'],
    ['1s sine kmc 5ppm --for 3s', '1s sine kmc 5ppm 600000000us 3000000us'],
    ['1s wander kmc 5ppm', '1s wander kmc 5ppm seed=9'],
    ['1s lie kmc 5 ms mit, sols 3 s', '1s lie kmc 5000us mit sols 3000000us'],
    ['1s lie kmc 5ms 2 h', '1s lie kmc 5000us mit h'],
    ['1s: npx lockstep heal', '1s heal'],
  ])('%s means %s', (line, meant) => {
    expect(canonical(line)).toEqual([meant]);
    expect(entriesOf(meant)).toEqual(entriesOf(line));
  });

  it.each([
    ['kill kmc', /must begin with a time.*found kill/],
    ['', /must begin with a time.*found nothing/],
    ['3 kill kmc', /found 3: the unit is missing/],
    ['1,500ms kill kmc', /the comma is ambiguous/],
    ['-1s kill kmc', /found -1s/],
    ['3s', /the command is missing: use one of kill/],
    ['3s kil kmc', /there is no command kil \(did you mean kill\?\): use one of/],
    ['3s kill', /kill needs a node: use one of kmc, mit/],
    ['3s kill nobody', /there is no node nobody: use one of kmc, mit/],
    ['3s lose kmc/nobody 0.1', /there is no node nobody: use one of kmc, mit/],
    ['3s kill kmc --four 3s', /kill has no option --four: it takes --for/],
    ['3s restart kmc --for 3s', /restart has no option --for: it takes none/],
    ['3s kill kmc --for', /--for needs a value/],
    ['3s kill kmc --for 1s --for 2s', /--for is given twice/],
    ['3s kill kmc 1s --for 2s', /two durations/],
    ['3s kill kmc --for 1,500ms', /the comma is ambiguous/],
    ['3s delay all constant:1,500ms', /the comma is ambiguous/],
    ['3s step kmc 5', /found 5 \(the unit is missing/],
    ['3s drop bully.okk', /there is no message kind bully.okk \(did you mean bully.ok\?\)/],
    ['3s drop', /drop needs a kind of message/],
    ['3s lose all 1 --nth 2', /such as --message bully.ok/],
    ['3s partition kmc', /partition needs sides.*found "kmc"/],
    ['3s elect --from mobile', /mobile is a device: elect is for members/],
    ['3s elect kmc --from mit', /"kmc": write elect \[--from NODE\]/],
    ['3s switch --election raft', /election=bully\|ring.*found election=raft/],
    ['3s switch --election ring --mode safe', /no safe variant of ring/],
    ['3s nemesis --kinds fire', /no kind of fault "fire": use crash/],
    ['3s nemesis --seed x', /needs a seed from 0 to 4294967295, found x/],
    ['3s profile tablet kmc', /mobile or laptop.*found tablet/],
  ])('%j is refused, and the error shows what was found and what is allowed', (line, error) =>
    expect(parseTimelineLine(line, context)).toEqual({ ok: false, error: expect.stringMatching(error) }),
  );

  it('expands nemesis to the same plan as the command line, from the time of the line', () => {
    const names = nodes.map(({ name }) => name);
    const plan = planNemesis({
      seed: 7,
      nodes: names,
      from: seconds(3),
      until: seconds(33),
      kinds: ['crash', 'one-way'],
    });
    expect(plan.length).toBeGreaterThan(3);
    expect(entriesOf('3s nemesis --seed 7 --for 30s --kinds Crash, one_way')).toEqual(plan);
    expect(entriesOf('3s nemesis 7 30s')).toEqual(entriesOf('3s nemesis --seed 7 --for 30s'));
  });

  it.each(['nemesis', 'profile mobile KMC'])('ends %s with the run', (command) => {
    expect(entriesOf(`3s ${command}`, { span: seconds(20) })).toEqual(entriesOf(`3s ${command} --for 17s`));
    const whole = entriesOf(`3s ${command} --for 2min`);
    expect(entriesOf(`3s ${command} --for 2min`, { span: seconds(20) })).toEqual(
      whole.filter(({ at }) => at <= seconds(20)),
    );
  });
});

it('every command explains an invalid argument', () => {
  for (const verb of commandNames)
    expect(parseClusterCommand([verb, '?'], context), verb).toEqual({
      ok: false,
      error: expect.stringMatching(/\?|needs/),
    });
});

it('a line of `links` accepts only lasting link faults', () => {
  expect(parseLinkLine('Lose KMC / mit 0.5', context)).toMatchObject({
    ok: true,
    fault: { verb: 'lose', probability: 0.5 },
  });
  for (const line of ['heal', 'kill kmc', 'dance', ''])
    expect(parseLinkLine(line, context)).toEqual({ ok: false, error: expect.stringMatching(/: use delay, lose/) });
});
