/** Terminal output: the status table, the lines for changes, the start report and the redrawn screen. */

import type { WriteStream } from 'node:tty';
import { describe, expect, it } from 'vitest';
import { wrapLine } from '../../../../services/common/cli/text.ts';
import { formatLeaderLine, formatUrlLines, webUiUrl } from '../../../../services/console/report.ts';
import { checkMemory } from '../../../../services/lab/commands/cluster/doctor.ts';
import { checkSecondUp } from '../../../../services/lab/doctor/docker.ts';
import { changesOf } from '../../../../services/lab/terminal/changes.ts';
import { createScreen, truncateLine } from '../../../../services/lab/terminal/screen.ts';
import { formatStatus, formatStatusTable, plain } from '../../../../services/lab/terminal/table.ts';
import { formatWindow } from '../../../../services/lab/up/table-layout.ts';
import { verdictOf } from '../../../../shared/checkers/verdict.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { noMemberTitle } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

type Node = StateView['nodes'][number];

const clock: Node['clock'] = {
  errorUs: 1_250,
  offsetFromLeaderUs: 1_200,
  trueOffsetFromLeaderUs: 1_250,
  boundUs: 850,
  status: 'synchronized',
  why: null,
  driftPpm: 80,
  slewing: false,
  clockUs: 9,
};
const node = (name: string, change: Partial<Node> = {}): Node => ({
  id: 1,
  name,
  role: 'member',
  state: 'running',
  up: true,
  leader: 'master',
  term: '1.5.7',
  incarnation: 7,
  clock,
  mutex: null,
  ...change,
});
const down = {
  state: 'down',
  up: false,
  leader: null,
  term: null,
  clock: {
    ...clock,
    errorUs: null,
    offsetFromLeaderUs: null,
    trueOffsetFromLeaderUs: null,
    boundUs: null,
    driftPpm: null,
    status: 'unknown' as const,
  },
};
const state = (change: Partial<StateView> = {}): StateView => ({
  world: 'processes',
  leader: 'master',
  term: '1.5.7',
  truth: 'one-host',
  hosts: [],
  builds: [],
  nodes: [node('kmc'), node('master')],
  spreadUs: 2_500,
  setup: null,
  clockLimits: realLimits,
  verdicts: [{ rule: 'clock.bound', verdict: 'holds', detail: '9 of 9 readings were within their error bound' }],
  messages: {},
  elections: { last: null },
  mutex: null,
  ledger: null,
  faults: [],
  ...change,
});

/** Matches a line that has these facts in this order, whatever the words between them. */
const lineWith = (...facts: readonly string[]) =>
  expect.stringMatching(new RegExp(facts.map((fact) => fact.replaceAll(/[.()]/g, '\\$&')).join('.*')));
const allInSync = lineWith('every', 'in sync', '2.5 ms');

it('neither the table nor the changes call a clock in sync that is 40 ms off', () => {
  const off = node('kmc', { clock: { ...clock, offsetFromLeaderUs: -40_000, trueOffsetFromLeaderUs: -40_000 } });
  const apart = state({ nodes: [off, node('master')] });
  expect(formatStatusTable(apart, plain).find((line) => line.includes('kmc'))).toContain('catching up');
  expect(changesOf(state(), apart)).toEqual([lineWith('kmc', 'catching up')]);
  expect(changesOf(apart, state())).toEqual([lineWith('kmc', 'in sync'), allInSync]);
});

it('the table has a line per node, marks the leader, and shows a dash for unknown values', () => {
  expect(formatStatusTable(state({ nodes: [node('kmc', down), node('master')] }), plain)).toEqual([
    '  leader master (term 1)   spread 2.5 ms (members only)',
    '',
    '  node    status   follows     error  estimate     bound    drift',
    '  kmc     down     -               -         -         -        -',
    '* master  in sync  itself   +1.25 ms  +1.20 ms  ±0.85 ms  +80 ppm',
    '',
    '  clock.bound holds: 9 of 9 readings were within their error bound',
  ]);
});

it('the table says that no member runs, and then has nothing green', () => {
  const paint = (style, text) => `<${style}>${text}`;
  const none = state({ leader: null, term: null, nodes: [node('kmc', down), node('master', down)] });
  expect(formatStatusTable(state(), paint).join()).toContain('<green>holds');
  expect(formatStatusTable(none, paint)).toContain(`  ${noMemberTitle}.`);
  expect(formatStatusTable(none, paint).join()).not.toContain('<green>');
});

it('the table keeps a violation whose invariant holds again', () => {
  const earlier = { rule: 'election.agreement', verdict: 'expected-violation', detail: 'kmc follows mit' };
  const verdicts = [{ rule: earlier.rule, verdict: 'holds', detail: '', earlier }];
  expect(formatStatusTable(state({ verdicts }), plain)).toContainEqual(
    lineWith(earlier.rule, 'earlier', earlier.detail),
  );
});

it('the changes have the end of a violation, and its return', () => {
  const violation = { verdict: 'expected-violation', finding: 'two nodes lead' };
  const over = { rule: 'election.one-leader', ...violation };
  const [during, after] = [{ ...over, ongoing: violation }, over].map((verdict) => state({ verdicts: [verdict] }));
  expect(changesOf(during, after)).toEqual([lineWith('election.one-leader', 'holds')]);
  expect(changesOf(after, during)).toEqual([lineWith('election.one-leader', 'not hold', 'two nodes lead')]);
});

it('calls a paused node paused, as the web UI does', () => {
  const pause = {
    id: 1,
    verb: 'pause',
    args: ['kmc'],
    sinceUs: 0,
    untilUs: null,
    undo: { verb: 'resume', args: ['kmc'] },
  };
  const paused = state({ nodes: [node('kmc', { ...down, state: 'paused' }), node('master')], faults: [pause] });
  expect(formatStatusTable(paused, plain).join('\n')).toMatch(/kmc +paused/);
  expect(changesOf(state(), paused)).toEqual([lineWith('kmc', 'paused')]);
});

describe('in a split brain', () => {
  const newer = { leader: 'mit', term: '2.2.7' };
  const split = state({ ...newer, nodes: [node('kmc', newer), node('mit', newer), node('sols'), node('master')] });

  it('the table shows every leader, and who follows whom', () => {
    const [heading, , , ...rows] = formatStatusTable(split, plain);
    expect(heading).toBe('  2 leaders: mit (term 2), master (term 1)   spread 2.5 ms (members only)');
    expect(rows.slice(0, 4).map((row) => row.slice(0, 25))).toEqual([
      '  kmc     in sync  mit   ',
      '* mit     in sync  itself',
      '  sols    in sync  master',
      '* master  in sync  itself',
    ]);
  });

  it('the table shows the older leader after the newer one has crashed', () => {
    const nodes = [node('kmc', newer), node('mit', down), node('master')];
    expect(formatStatusTable(state({ leader: null, term: null, nodes }), plain)[0]).toContain('leader master (term 1)');
  });

  it('the list of changes has its start and its end', () => {
    expect(changesOf(state(), split)).toEqual([lineWith('2 leaders', 'mit', 'term 2', 'master', 'term 1')]);
    expect(changesOf(split, split)).toEqual([]);
    expect(changesOf(split, state())).toEqual([lineWith('leader', 'master', 'term 1')]);
  });
});

describe('the list of changes', () => {
  it('is empty if nothing changed', () => expect(changesOf(state(), state({ spreadUs: 9 }))).toEqual([]));

  it('starts with the leader, and says if the clocks are synchronised', () => {
    expect(changesOf(undefined, state())).toEqual([lineWith('leader', 'master', 'term 1'), allInSync]);
  });

  it.each<[string, Partial<StateView>, Partial<StateView>, unknown[]]>([
    ['a new leader', {}, { leader: 'kmc', term: '2.1.7' }, [lineWith('leader', 'kmc', 'term 2')]],
    ['no leader', {}, { leader: null, term: null }, [lineWith('no leader')]],
    ['a new incarnation of the same term', { term: '1.5.0' }, {}, []],
    ['a node that goes down', {}, { nodes: [node('kmc', down), node('master')] }, [lineWith('kmc', 'down')]],
    ['a node that returns', { nodes: [node('kmc', down), node('master')] }, {}, [lineWith('kmc', 'is up')]],
    [
      'a clock that loses synchronisation',
      {},
      { nodes: [node('kmc', { clock: { ...clock, status: 'free-running' } }), node('master')] },
      [lineWith('kmc', 'free-running')],
    ],
    [
      'a verdict',
      {},
      { verdicts: [{ rule: 'clock.bound', verdict: 'bug', finding: 'see', detail: 'see' }] },
      [lineWith('clock.bound', 'bug', 'see')],
    ],
  ])('%s', (_, before, after, expected) => expect(changesOf(state(before), state(after))).toEqual(expected));

  it('has one line for a change that affects many invariants', () => {
    const rules = (verdict, cause?): Partial<StateView> => ({
      verdicts: ['a', 'b', 'c'].map((rule) =>
        verdictOf({ rule, verdict, isViolated: verdict === 'bug', finding: `${rule} of 9`, cause }),
      ),
    });
    const healthy = state(rules('holds'));
    const stalled = state(
      rules('inconclusive', { assumption: 'no-crash', description: 'the console stalled for 1.2 s' }),
    );
    const crashed = state(rules('at-risk', { assumption: 'no-crash', description: 'kmc crashed' }));
    expect(changesOf(healthy, crashed)).toEqual([lineWith('3 invariants', 'at-risk', 'kmc crashed')]);
    expect(changesOf(healthy, state(rules('bug')))).toHaveLength(3);
    expect(changesOf(healthy, stalled)).toEqual([
      lineWith('3 invariants', 'inconclusive', 'the console stalled for 1.2 s'),
    ]);
    expect(changesOf(stalled, healthy)).toEqual([lineWith('3 invariants', 'hold')]);
  });

  it('reports the last clock that becomes synchronised, and then that all are', () => {
    const before = state({ nodes: [node('kmc', { clock: { ...clock, status: 'unknown' } }), node('master')] });
    expect(changesOf(before, state())).toEqual([lineWith('kmc', 'in sync'), allInSync]);
  });
});

describe('the start report', () => {
  it('has the token in the fragment of the URL', () => {
    expect(webUiUrl({ consoleUrl: 'http://localhost:8080/', token: 'abc' })).toBe('http://localhost:8080/#token=abc');
  });
  it('lists only the services that exist', () => {
    expect(formatUrlLines({ consoleUrl: 'http://localhost:8080', token: 'abc' })).toEqual([
      '  Web UI        http://localhost:8080/#token=abc',
    ]);
    expect(
      formatUrlLines({
        consoleUrl: 'http://localhost:8080',
        token: 'abc',
        grafanaUrl: 'http://localhost:3000',
        prometheusUrl: 'http://localhost:9090',
      })[1],
    ).toBe('  Grafana       http://localhost:3000     Prometheus  http://localhost:9090');
  });
  it('gives the leader and the clock spread', () => {
    expect(formatLeaderLine(state(), 412_345)).toEqual(lineWith('master', 'term 1', '412 ms', 'fall'));
    expect(formatLeaderLine(state(), 2_345)).toEqual(lineWith('master', 'term 1', '2.35 ms'));
    expect(formatLeaderLine(state(), 2_345)).not.toContain('fall');
    expect(formatLeaderLine({ leader: null, term: null }, null)).toEqual(lineWith('No leader', 'not known'));
  });
});

describe('a screen', () => {
  const terminal = (rows: number) => {
    const written: string[] = [];
    const listeners: (() => void)[] = [];
    const stream = {
      rows,
      write: (text: string) => written.push(text) > 0,
      on: (_: string, listener: () => void) => listeners.push(listener),
    };
    // The linter forbids the escape character in a regular expression.
    const ups = () => written.map((text) => /\[(\d+)A/.exec(text)?.[1]);
    return {
      window: createScreen(stream as unknown as WriteStream),
      written,
      ups,
      resize: () => listeners.map((listener) => listener()),
    };
  };

  it('moves the cursor up by exactly the lines that it drew', () => {
    const { window, ups } = terminal(24);
    for (const lines of [['a', 'b'], ['c'], ['d']]) window.draw(lines);
    expect(ups()).toEqual([undefined, '2', '1']);
  });

  it('never draws more lines than fit, because the terminal would scroll', () => {
    const { window, written, ups } = terminal(5);
    const many = Array.from({ length: 30 }, (_, i) => `line ${i}`);
    window.draw(many);
    window.draw(many);
    expect(window.rows).toBe(4);
    expect(written[1]?.match(/\n/g)).toHaveLength(4);
    expect(ups()).toEqual([undefined, '4']);
  });

  it('keeps the end of a long typed line in one row, and turns wrapping off only for a line that may not fit', () => {
    const { window, written } = terminal(24);
    window.draw(['±1 ms'], `${'a'.repeat(100)}z`);
    expect(written[0].split('\n')[1]).toBe(`${'a'.repeat(78)}z`);
    window.draw(['時'.repeat(50)]);
    expect(written.map((text) => text.includes('[?7l'))).toEqual([false, true]);
  });

  it('truncates a line after a whole word, and resets its colours', () => {
    const [red, reset] = ['31', '39'].map((code) => `${String.fromCharCode(27)}[${code}m`);
    expect(truncateLine(`ab ${red}cd efghi${reset} j`, 10)).toBe(`ab ${red}cd${reset} ...`);
    expect(truncateLine('abc', 4)).toBe('abc');
  });

  it('wraps a sentence at its spaces, but not before a unit', () => {
    expect(wrapLine('ab cd e fghijk l', 5, '')).toEqual(['ab cd', 'e', 'fghijk', 'l']);
    expect(wrapLine('a\u00a0b c\u202fd\u3000e\tf', 3, '')).toEqual(['a\u00a0b', 'c\u202fd\u3000e\tf']);
    expect(wrapLine('  a  for 2.5 ms. b', 12)).toEqual(['  a  for', '    2.5 ms.', '    b']);
  });

  it('starts again after the window is resized', () => {
    const { window, ups, resize } = terminal(24);
    window.draw(['a']);
    resize();
    window.draw(['a']);
    expect(ups()).toEqual([undefined, undefined, undefined]);
  });
});

describe('a table in a small window', () => {
  const verdicts = [
    ...Array.from({ length: 16 }, (_, i) => ({ rule: `rule.${i}`, verdict: 'holds' as const, detail: '' })),
    { rule: 'clock.bound', verdict: 'bug' as const, finding: 'see' },
  ];
  const eight = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'].map((name) => node(name));

  it('fits, shows the leader and the violations, and counts the invariants that hold', () => {
    const lines = formatStatus(state({ nodes: eight, verdicts }), { rows: 20, columns: 80, paint: plain });
    expect(lines.length).toBeLessThanOrEqual(20);
    expect(lines[0]).toBe('  leader master (term 1)   spread 2.5 ms (members only)');
    expect(lines.slice(-3)).toEqual([
      lineWith('earlier', 'bug'),
      lineWith('clock.bound', 'see', 'assumption held'),
      lineWith('16', 'hold'),
    ]);
    for (const { name } of eight) expect(lines.join('\n')).toContain(` ${name} `);
  });

  it.each([8, 10, 14, 18])('fits in %i rows, however many nodes and verdicts there are', (rows) => {
    const many = Array.from({ length: 23 }, (_, i) => node(`p${i}`, i === 20 ? down : {}));
    const failing = verdicts.map((verdict) => ({ ...verdict, verdict: 'expected-violation' as const }));
    const crowded = state({ nodes: [...many, node('master')], verdicts: failing });
    const lines = formatStatus(crowded, { rows, columns: 80, paint: plain });
    expect(lines.length).toBeLessThanOrEqual(rows);
    expect(lines.join('\n')).toContain('more nodes');
    if (rows >= 10) expect(lines.join('\n')).toContain('* master');
    if (rows >= 14) expect(lines.join('\n')).toMatch(/p20 +down/);
  });
});

describe('the window of up', () => {
  const urls = { consoleUrl: 'http://127.0.0.1:35233', token: 'f'.repeat(32) };
  const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
  const others = ['mobile', 'laptop', 'ledger'];
  const nodes = [
    ...members.map((name) => node(name, name === 'master' ? down : { leader: 'sols' })),
    ...others.map((name) => node(name, { leader: 'sols', role: name === 'ledger' ? 'ledger' : 'device' })),
  ];
  const messages = ['first', 'second'].map((word) => `${'word '.repeat(22)}${word}`);
  const content = {
    urls,
    state: state({ leader: 'sols', nodes }),
    messages,
    suggestion: '  Try: this',
    hasKeyboard: true,
  };

  function show(columns, height, change = {}) {
    const lines = formatWindow({ ...content, ...change }, { rows: height - 1, columns, paint: plain });
    expect(lines.length).toBeLessThan(height);
    return lines.map((line) => truncateLine(line, columns)).join('\n');
  }

  it.each([62, 70, 80, 140])(
    'with %i columns keeps the URL, the leader, who is down, and then the members',
    (columns) => {
      for (let height = 4; height <= 30; height += 1) {
        const screen = show(columns, height);
        expect(screen).toContain(webUiUrl(urls));
        expect(screen).toMatch(/leader sols[\s\S]+(master +down|down: master)/);
        if (height >= 10) expect(screen.match(/(?<=^[ *] )\w+(?= +(in sync|down))/gm).slice(0, 5)).toEqual(members);
        if (height >= 12) expect(screen).toMatch(/Try: this\n.+q quit$/);
      }
    },
  );

  it('breaks a URL that is wider than the window', () =>
    expect(show(40, 12).replaceAll('\n', '')).toContain(webUiUrl(urls)));

  it('loses nothing at 80 x 24', () => {
    expect(show(80, 24)).toBe(show(80, 100));
    for (const text of [...others, 'true time', 'holds', 'first', 'second', 'r restart'])
      expect(show(80, 24)).toContain(text);
  });

  it('shows a new message in the place of the members', () =>
    expect(show(70, 8, { hasNewMessage: true })).toMatch(/leader sols.+\n +down: master[\s\S]+first[\s\S]+second/));

  it('names a violated invariant rather than the shortcuts', () => {
    const verdicts = [{ rule: 'clock.bound', verdict: 'bug', detail: 'see' }];
    expect(show(140, 11, { state: { ...content.state, verdicts } })).toMatch(/bug.+clock.bound$/);
  });
});

it.each([
  [8 * 2 ** 30, 'ok'],
  [900 * 2 ** 20, 'warning'],
  [300 * 2 ** 20, 'problem'],
])('doctor rates %i bytes of memory as %s', (bytes, expected) => expect(checkMemory(bytes).is).toBe(expected));

it.each([
  ['2.40.3-3', '[[driver-type io.containerd.snapshotter.v1]]', 1],
  ['v5.3.1', '[[driver-type io.containerd.snapshotter.v1]]', 1],
  ['5.4.0', '[[driver-type io.containerd.snapshotter.v1]]', 0],
  ['v5.10.0', '[[driver-type io.containerd.snapshotter.v1]]', 0],
  ['2.26.1', '[[Backing Filesystem extfs]]', 0],
])('doctor gives Compose %s with the store %s %i warnings about a second up', (version, store, count) =>
  expect(checkSecondUp(version, store)).toHaveLength(count),
);

it('the table shows the message cost of the last election', () => {
  const last = {
    algorithm: 'bully' as const,
    mode: 'classic' as const,
    initiators: ['kmc'],
    crashed: ['master'],
    winners: ['sols'],
    leader: 'sols',
    term: '2.4.7',
    beganUs: 1,
    durationUs: 2,
    messages: {},
    sent: 19,
    delivered: 15,
    expected: { least: 15, most: 15 },
    verdict: {
      rule: 'election.counts',
      verdict: 'holds' as const,
      detail: '15 messages were delivered, and the formula predicts 15',
    },
  };
  expect(formatStatusTable(state({ elections: { last } }), plain)).toContainEqual(
    lineWith('last election', 'kmc', 'sols', 'term 2', '19', '15', 'holds', last.verdict.detail),
  );
});
