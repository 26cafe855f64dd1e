/**
 * A random question has the same result in every accepted notation. With decimal commas or separators of thousands, it
 * has that result or is refused for them. The command and the URL of its input give the question again.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { calculations, exercises, formatCommand } from '../../../../shared/teaching/exercises/index.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { argumentsOf } from '../../../helpers/docs/chapters.ts';
import { readInput, solve } from '../../../helpers/unit/solve.ts';

const options = { seed: Number(process.env.PROPERTY_SEED || 1), numRuns: 12 };

function answer(name, input) {
  if (name in calculations) return readInput(() => calculations[name].solve(input));
  const { task, result } = solve(name, input);
  return { ...task, result };
}

type Join = (items: readonly string[]) => string;
const spaced: Join = (items) => items.join(', ');
const joins: readonly Join[] = [
  ...[', ', '\n', '\r\n', ',\n', '\t', '; ', ' -> ', ' → ', ' and ', '， '].map(
    (joiner) => (items) => items.join(joiner),
  ),
  (items) => `${items.join(', ').replace(/, (?!.*, )/, ', and ')}.`,
  (items) => `{${items.join(', ')}}`,
  (items) => `"${items.join(', ')}"`,
];
const tight: Join = (items) => items.join();
const labels = [
  (a, b) => `${a}=${b}`,
  (a, b) => `${a} = ${b}`,
  (a, b) => `${a}: ${b}`,
  (a, b) => `${a}(${b})`,
  (a, b) => `${a} ${b}`,
];
const prefixes = ['', 'P', 'p', 'N', 'S', 'Process ', 'node '];

function expectSame(name, documented, notations) {
  const { result } = answer(name, documented);
  for (const typed of [documented, ...notations]) {
    const { input, result: found } = answer(name, typed);
    expect(found, JSON.stringify(typed)).toEqual(result);
    const [, , ...words] = argumentsOf(formatCommand(name, input));
    const fromCommand = Object.fromEntries(
      words.flatMap((word, i) => (i % 2 === 0 ? [[word.slice(2), words[i + 1]]] : [])),
    );
    expect([fromCommand, parseExerciseUrl(formatExerciseUrl({ exercise: name, input })).input]).toEqual([input, input]);
    if (JSON.stringify(input) !== JSON.stringify(documented))
      expect(answer(name, input), JSON.stringify(input)).toMatchObject({ input, result });
  }
}

const integer = (min: number, max: number) => fc.integer({ min, max });
const list = (item, minLength: number, maxLength = minLength) => fc.array(item, { minLength, maxLength });
const clock = (ms: number): string => new Date(ms).toISOString().slice(11, 23);
const time = integer(50_000_000, 51_000_000).map(clock);
const ids = fc.uniqueArray(integer(0, 120), { minLength: 3, maxLength: 5 });

it('reads the clocks of berkeley', () =>
  fc.assert(
    fc.property(
      fc.oneof(list(time, 2, 5), list(integer(1, 999).map(String), 2, 5)),
      fc.constantFrom(...labels),
      (clocks, label) => {
        const named = clocks.map((text, i) => label('ABCDE'[i], text));
        const table = clocks.map((text, i) => `${'ABCDE'[i]}\t${text}`).join('\n');
        const texts = [table, tight(named), ...joins.flatMap((join) => [join(clocks), join(named)])];
        expectSame(
          'berkeley',
          { clocks: tight(clocks) },
          texts.map((text) => ({ clocks: text })),
        );
      },
    ),
    options,
  ));

it('reads the tables of cristian and ntp', () =>
  fc.assert(
    fc.property(list(fc.tuple(integer(1, 900), time), 1, 3), fc.constantFrom(...labels), (rows, label) => {
      const write = (join: Join, unit: string) => ({
        'round-trip': join(rows.map(([trip]) => `${trip}${unit}`)),
        'server-time': join(rows.map(([, server]) => server)),
      });
      expectSame(
        'cristian',
        write(tight, 'ms'),
        joins.map((join) => write(join, ' ms')),
      );
      const [[trip, server]] = rows;
      const times = [clock(50_000_000), server, server, clock(50_000_000 + trip)];
      const named = times.map((text, i) => label(`T${i + 1}`, text)).toReversed();
      expectSame(
        'ntp',
        { times: tight(times) },
        [times.join(' '), ...joins.flatMap((join) => [join(times), join(named)])].map((text) => ({ times: text })),
      );
    }),
    options,
  ));

it('reads the ids of elections and locks', () =>
  fc.assert(
    fc.property(ids, fc.constantFrom(...prefixes), (all, prefix) => {
      const write = (join: Join, before: string) => {
        const names = all.map((id) => `${before}${id}`);
        return { nodes: join(names), down: join(names.slice(0, 1)), initiator: join(names.slice(1, 3)) };
      };
      for (const name of ['bully', 'ring'])
        expectSame(
          name,
          write(tight, ''),
          joins.map((join) => write(join, prefix)),
        );
      const pairs = [
        (id, at) => `${prefix}${id}: ${at}`,
        (id, at) => `(${at}, ${prefix}${id})`,
        (id, at) => `<${at},${id}>`,
      ];
      const ask = (join: Join, pair) => ({
        nodes: tight(all),
        requests: join(all.slice(1).map((id) => pair(id, id % 7))),
      });
      expectSame(
        'mutex',
        ask(tight, labels[0]),
        joins.map((join, i) => ask(join, pairs[i % pairs.length])),
      );
    }),
    { ...options, numRuns: 5 },
  ));

it('reads events, messages and vectors', () =>
  fc.assert(
    fc.property(integer(1, 3), integer(1, 3), list(list(integer(0, 300), 3), 2, 4), (from, to, vectors) => {
      const [p, q] = ['a', 'b'].map((letter) => [1, 2, 3].map((n) => `${letter}${n}`));
      const notations = [' ', ', ', ' -> ', '\t', ' and '].flatMap((joiner) =>
        ['>', ' -> ', ' → ', ' to '].map((arrow) => ({
          events: `P: ${p.join(joiner)}\nQ: ${q.join(joiner)}.`,
          messages: `a${from}${arrow}b${to}`,
        })),
      );
      expectSame('logical', { events: 'P: a1..a3; Q: b1 to b3', messages: `a${from}>b${to}` }, notations);
      const written = ['()', '[]', '<>'].flatMap(([open, close]) =>
        [', ', ',', ' '].flatMap((inner) =>
          [', ', '\n', ' and ', ' '].map((outer) => vectors.map((each) => open + each.join(inner) + close).join(outer)),
        ),
      );
      expectSame(
        'logical',
        { compare: tight(vectors.map((each) => `[${each}]`)) },
        written.map((compare) => ({ compare })),
      );
    }),
    options,
  ));

it('reads a drift', () =>
  fc.assert(
    fc.property(integer(1, 999), integer(1, 90), (n, minutes) => {
      const rates = [
        `${n} PPM`,
        `±${n}ppm`,
        `${n / 1e4}%`,
        `${n}e-6`,
        `${n} × 10⁻⁶`,
        `${n / 1e6}`,
        `${n} µs/s`,
        `${(n * 864) / 1e4} seconds a day`,
      ];
      const intervals = [`every ${minutes} minutes`, `${60 * minutes} s`];
      expectSame(
        'drift',
        { rates: `${n}ppm`, interval: `${minutes}min` },
        rates.map((text, i) => ({ rates: text, interval: intervals[i % 2] })),
      );
    }),
    options,
  ));

/** Each writes a number that has a point and no separators. */
const separators = [
  (text: string) => text.replace('.', ','),
  ...[',', ' ', '\u202f', "'"].map((mark) => (text: string) => text.replace(/^(\d+)(\d{3})/, `$1${mark}$2`)),
  (text: string) => (text.includes('.') ? text.replace('.', ',').replace(/^(\d+)(\d{3})/, '$1.$2') : text),
];

const questions = {
  berkeley: (join, n) => ({ clocks: join(n) }),
  'berkeley with names': (join, n) => ({ clocks: join(n.map((text, i) => `C${i}=${text}`)) }),
  'berkeley with a limit': (join, [a, b, , d]) => ({ clocks: join([a, b]), limit: d }),
  'berkeley with a round trip': (join, [a, b, c]) => ({ clocks: join([b, c]), 'round-trip': a }),
  cristian: (_, [a, b, c]) => ({ t0: a, t1: b, 'server-time': c }),
  'cristian with a table': (join, [a, b, c, d]) => ({ t0: join([a, c]), t1: join([b, d]) }),
  'cristian with clients': (join, [a, b, c, d]) => ({
    clients: 'A, B',
    'round-trip': join([a, b]),
    'server-time': join([c, d]),
  }),
  ntp: (join, n) => ({ times: join(n) }),
  drift: (join, [a, b, c]) => ({
    rates: join([`+${Number.parseInt(a, 10) % 9}ppm`, '-1ppm']),
    interval: `${b} s`,
    limit: `${c}ms`,
  }),
  'drift with ticks': (join, [a, b, c]) => ({ rates: join([a, c]), nominal: b, interval: '1min' }),
};

function attempt(name, input) {
  try {
    return answer(name, input);
  } catch (error) {
    if (!error.message.startsWith('--')) throw error;
    return { refusal: error.message };
  }
}

it.each(Object.entries(questions))(
  'never gives another answer to %s with separators in its numbers',
  async (title, write) => {
    const [name] = title.split(' ');
    let refusals = 0;
    const numbers = fc.tuple(
      fc.oneof(integer(5, 99), integer(990, 3_000)),
      list(integer(1, 300), 4),
      fc.constantFrom(1, 10, 100),
    );
    await fc.assert(
      fc.property(numbers, fc.constantFrom('', 'ms'), ([first, steps, scale], typedUnit) => {
        const unit = name === 'drift' ? '' : typedUnit;
        const values = steps.map(
          (_, i) => `${(first * scale + steps.slice(0, i + 1).reduce((a, b) => a + b)) / scale}`,
        );
        const expected = attempt(
          name,
          write(
            spaced,
            values.map((text) => text + unit),
          ),
        );
        fc.pre(expected.refusal === undefined);
        for (const separate of separators)
          for (const join of joins) {
            const input = write(
              join,
              values.map((text) => separate(text) + unit),
            );
            const { refusal, result } = attempt(name, input);
            if (refusal !== undefined) expect(refusal, JSON.stringify(input)).toMatch(/may be one number or several/);
            else expect(result, JSON.stringify(input)).toEqual(expected.result);
            refusals += Number(refusal !== undefined);
          }
      }),
      options,
    );
    expect(refusals).toBeGreaterThan(0);
  },
);

const between = [', ', ',', '; ', '\n', '\t', ' -> ', '→', ' and ', ' then ', ' '];
/** Beside commas, a comma without a space is no second kind of separator, and nor is one arrow beside another. */
const kindOf = (mark: string): string => mark.replace(', ', ',').replace('→', ' -> ');
const separatorPairs = [...between, '=', ': ', ':', ' - '].flatMap((inner) =>
  between.filter((outer) => kindOf(outer) !== kindOf(inner)).map((outer) => [inner, outer]),
);

/** For each list: its exercise, its flag, how it writes a value, and the other fields. */
const lists: readonly (readonly [string, string, (n: number) => string, object?])[] = [
  ['berkeley', 'clocks', String],
  ['berkeley', 'clocks', (n) => clock(50_000_000 + n)],
  ['berkeley', 'round-trip', String, { clocks: 'M=1, P1=2, P2=3, P3=4, P4=5' }],
  ['cristian', 'clients', (n) => `+${n}ms`],
  ['cristian', 'round-trip', String],
  ['cristian', 'round-trip', (n) => `${n} ms`],
  ...['t0', 't1', 'server-time'].map((flag) => ['cristian', flag, String, { 'round-trip': '4, 3, 2, 5' }] as const),
  ['cristian', 'min-delay', String, { 'round-trip': '900' }],
  ['ntp', 'times', String],
  ['drift', 'rates', (n) => `+${n} ppm`, { limit: '1s' }],
  ['drift', 'rates', (n) => `${900 + n}`, { nominal: '1000', limit: '1s' }],
  ...['start', 'rates'].map((flag) => ['logical', flag, String, { events: 'P1: a; P2: b; P3: c; P4: d' }] as const),
  ['mutex', 'requests', String],
];

/** Equal inputs have equal answers, so the simulator is not needed. */
function readOnly(name, input) {
  try {
    return readInput(() => calculations[name]?.solve(input) ?? exercises[name].prepare(input, false)).input;
  } catch (error) {
    if (!error.message.startsWith('--')) throw error;
    return undefined;
  }
}

/**
 * Two texts have a documented meaning of their own: `1:20` is a time of day, and numbers that count up over several
 * lines are one list.
 */
const meansOther = (text: string): boolean =>
  /^1:\d\d\b/.test(text) || (text.includes('\n') && text.match(/\w+/g).every((_, i, all) => all.includes(`${i + 1}`)));

it.each(lists)('never gives another answer to %s with labels in %s', (name, flag, write, others) =>
  fc.assert(
    fc.property(list(integer(1, 400), 4), integer(2, 4), (numbers, drawnSize) => {
      const size = flag === 'min-delay' ? 2 : others || name === 'ntp' ? 4 : drawnSize;
      const values = (name === 'ntp' ? numbers.toSorted((a, b) => a - b) : numbers).slice(0, size).map(write);
      const letter = name === 'ntp' ? 'T' : 'P';
      const join = (prefix, inner, outer) => values.map((text, i) => `${prefix}${i + 1}${inner}${text}`).join(outer);
      const expected = readOnly(name, { ...others, [flag]: join(letter, '=', ', ') });
      expect(expected).toBeDefined();
      expect(readOnly(name, { ...others, [flag]: join(letter, ' -> ', '\n') })).toEqual(expected);
      const texts = ['', letter].flatMap((prefix) => separatorPairs.map((pair) => join(prefix, ...pair)));
      const isMisread = (text: string): boolean =>
        JSON.stringify(readOnly(name, { ...others, [flag]: text }) ?? expected) !== JSON.stringify(expected);
      expect(texts.filter((text) => !meansOther(text) && isMisread(text))).toEqual([]);
    }),
    { ...options, numRuns: 4 },
  ),
);

it.each(['nodes', 'order', 'down', 'initiator'])('refuses labels in the %s of a ring', (flag) =>
  fc.assert(
    fc.property(fc.uniqueArray(integer(2, 30), { minLength: 2, maxLength: 4 }), (all) => {
      const others = { down: 'none', ...(['down', 'initiator'].includes(flag) && { nodes: '40' }) };
      const texts = ['', 'P'].flatMap((prefix) =>
        separatorPairs.map(([inner, outer]) => all.map((id, i) => `${prefix}${i + 1}${inner}${id}`).join(outer)),
      );
      expect(texts.filter((text) => !meansOther(text) && readOnly('ring', { ...others, [flag]: text }))).toEqual([]);
    }),
    { ...options, numRuns: 4 },
  ),
);
