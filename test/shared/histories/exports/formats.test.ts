/** The contents of each export format, checked against the history that it was written from. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lightPalette } from '../../../../shared/diagrams/palette.ts';
import { exportFormats } from '../../../../shared/histories/exports/formats.ts';
import { maxMermaidLength } from '../../../../shared/histories/exports/mermaid.ts';
import { plotWidth } from '../../../../shared/histories/exports/svg.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readReleased } from '../../../helpers/released-files.ts';

function excerptOf(name) {
  const scenario = scenarios.find((one) => one.name === name);
  const { history: events, from } = runScenario(scenario);
  return { events, nodes: scenario.nodes, fromUs: from, untilUs: from + scenario.span };
}
const paused = excerptOf('holder-paused');
const split = excerptOf('split-classic');
const ofKind = ({ events }, ...kinds) => events.filter(({ kind }) => kinds.includes(kind));
const messagesIn = (excerpt) => ofKind(excerpt, 'message.received', 'message.dropped', 'message.unanswered');
const repeated = (excerpt, times) => ({
  ...excerpt,
  events: excerpt.events.flatMap((event) => Array(times).fill(event)),
});

describe('TSViz', () => {
  it('has timestamps that sort as strings, and keep their distances without their first three characters', () => {
    const stamps = exportFormats.tsviz.write(paused).text.match(/^\d+(?= )/gm);
    const events = paused.events.filter(({ kind }) => kind !== 'clock.line');
    expect(stamps.every((stamp) => /^1\d{18}$/.test(stamp))).toBe(true);
    expect(stamps.toSorted()).toEqual(stamps);
    expect(stamps.map((stamp) => Number(stamp.slice(3)))).toEqual(
      events.map(({ trueUs }) => (trueUs - paused.fromUs) * 1_000),
    );
  });
});

describe('Mermaid', () => {
  const arrowsIn = (text) => text.match(/^ {2}n\d+(?:->>|-x)n\d+: /gm);

  it('has every message if they fit', () => {
    const { text, warning } = exportFormats.mermaid.write(split);
    expect(messagesIn(split).length).toBeGreaterThan(300);
    expect([arrowsIn(text).length, warning]).toEqual([messagesIn(split).length, undefined]);
  });

  it('states in the diagram and in a warning how many messages it omits', () => {
    const long = repeated(split, 10);
    const { text, warning } = exportFormats.mermaid.write(long);
    const omission = `Only the first ${arrowsIn(text).length} of ${messagesIn(long).length} messages are shown`;
    expect(text.length).toBeLessThan(maxMermaidLength);
    expect(text.split('\n').at(-1)).toMatch(new RegExp(`^ {2}Note over n\\d+,n\\d+: ${omission}$`));
    expect(warning).toContain(omission);
  });
});

describe('CSV', () => {
  it('has a row for each event in the span', () => {
    const [fromUs, untilUs] = [paused.fromUs + 2e6, paused.fromUs + 3e6];
    const [header, ...rows] = exportFormats.csv.write({ ...paused, fromUs, untilUs }).text.split('\n');
    expect(header).toBe('seq,trueUs,clockUs,node,kind,lamport,details');
    const expected = paused.events.filter(({ trueUs }) => trueUs >= fromUs && trueUs <= untilUs);
    expect(rows.map((row) => Number(row.split(',')[0]))).toEqual(expected.map(({ seq }) => seq));
  });

  it('writes a negative time as a number, and a missing one as an empty field', () => {
    const note = { seq: 1, node: 1, incarnation: 1, trueUs: 5, lamport: 0, kind: 'node.heard' };
    const events = [-7, null].map((clockUs) => ({ ...note, clockUs }));
    const { text } = exportFormats.csv.write({ events, nodes: [{ id: 1, name: 'a' }], fromUs: 0, untilUs: 9 });
    expect(text.split('\n').slice(1)).toEqual(['1,5,-7,a,node.heard,0,{}', '1,5,,a,node.heard,0,{}']);
  });
});

describe('SVG', () => {
  /** The start and the length of each bar with this title. */
  const barsIn = (text, title) =>
    [...text.matchAll(new RegExp(`<line [^>]*x1="([\\d.]+)"[^>]*x2="([\\d.]+)"[^>]*><title>${title}<`, 'g'))].map(
      ([, x1, x2]) => [Number(x1), x2 - x1],
    );
  const xIn = ({ fromUs, untilUs }, { trueUs }) => +(((trueUs - fromUs) / (untilUs - fromUs)) * plotWidth).toFixed(1);

  it('has an arrow for each message, dashed if it was not delivered', () => {
    const { text, warning } = exportFormats.svg.write(split);
    const arrows = text.match(/<g class="message [^>]*><title>.*/g);
    expect([arrows.length, warning]).toEqual([messagesIn(split).length, undefined]);
    expect(arrows.filter((arrow) => arrow.includes('dasharray'))).toHaveLength(
      ofKind(split, 'message.dropped', 'message.unanswered').length,
    );
  });

  it('draws each critical section from its entry to its exit', () => {
    const xOf = (event) => xIn(paused, event);
    const bars = barsIn(exportFormats.svg.write(paused).text, 'holds the lock');
    const entries = ofKind(paused, 'mutex.entered');
    expect(bars.map(([x]) => x)).toEqual(entries.map(xOf));
    const exit = ofKind(paused, 'mutex.exited').find(({ node }) => node === entries[0].node);
    expect(bars[0][1]).toBeCloseTo(xOf(exit) - xOf(entries[0]), 0);
  });

  it('begins a pause after the last message that the node sent', () => {
    const [[x]] = barsIn(exportFormats.svg.write(paused).text, 'paused');
    const [stall] = ofKind(paused, 'heartbeat.stalled');
    const sent = ofKind(paused, 'message.sent').findLast(
      ({ node, trueUs }) => node === stall.node && trueUs < stall.trueUs,
    );
    expect(x).toBeGreaterThanOrEqual(xIn(paused, sent));
    expect(x).toBeLessThanOrEqual(xIn(paused, { trueUs: paused.fromUs + 3.2e6 }));
  });

  it('names a few messages, and shortens the time between them', () => {
    const { text } = exportFormats.svg.write({ ...paused, keepsMessage: (name) => /^(central|ledger)/.test(name) });
    for (const label of ['REQUEST', 'GRANT', 'WRITE', 'REFUSED', 'shaded: time is shortened'])
      expect(text).toContain(`>${label}</text>`);
  });

  it('shows a leader that was elected before the span', () => {
    const { text } = exportFormats.svg.write({ ...paused, fromUs: paused.untilUs - 1e6 });
    expect(barsIn(text, 'leader')).toEqual([[0, plotWidth]]);
  });

  it('interrupts the lane of a node from its crash to its restart', () => {
    const returns = excerptOf('member-returns');
    const [stop] = ofKind(returns, 'node.stopped');
    const [, restart] = ofKind(returns, 'node.started').filter(({ node }) => node === stop.node);
    const [fromX, toX] = [xIn(returns, stop), xIn(returns, restart)];
    const { text } = exportFormats.svg.write(returns);
    expect(barsIn(text, 'down')).toEqual([[fromX, toX - fromX]]);
    expect(text).toContain(`H${fromX.toFixed(1)}M${toX.toFixed(1)} `);
  });

  it('draws a paused and an unreachable node of a live cluster from the notes of its console', () => {
    const [{ run }, ...events] = readReleased('8d7ef3b7/history-live-paused-and-unreachable.jsonl')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const live = { events, nodes: run.config.nodes, fromUs: events[0].trueUs, untilUs: events.at(-1).trueUs };
    const [pauseX, resumeX, silenceX] = ofKind(live, 'node.silent', 'node.heard').map((note) => xIn(live, note));
    const { text } = exportFormats.svg.write({ ...live, keepsMessage: () => false });
    expect(barsIn(text, 'paused')).toEqual([[pauseX, expect.closeTo(resumeX - pauseX, 0)]]);
    expect(barsIn(text, 'unreachable')).toEqual([[silenceX, expect.closeTo(plotWidth - silenceX, 0)]]);
  });

  it('shows a node as down until its first start', () => {
    const joining = excerptOf('berkeley-joining');
    const late = ofKind(joining, 'node.started').filter(({ trueUs }) => trueUs > joining.fromUs);
    expect(late).not.toEqual([]);
    expect(
      barsIn(exportFormats.svg.write(joining).text, 'down')
        .map(([x, length]) => x + length)
        .sort(),
    ).toEqual(late.map((start) => xIn(joining, start)).sort());
  });

  it('warns if there are too many arrows to read', () =>
    expect(exportFormats.svg.write(repeated(split, 10)).warning).toContain(
      `all ${10 * messagesIn(split).length} messages`,
    ));

  it('has the colours of the light theme', () => {
    const css = readFileSync(new URL('../../../../services/web/styles/tokens.css', import.meta.url), 'utf8');
    const light = css.slice(css.indexOf('prefers-color-scheme: light'));
    expect(
      Object.fromEntries([...light.matchAll(/--([\w-]+): (#\w+);/g)].map(([, name, value]) => [name, value])),
    ).toMatchObject(lightPalette);
  });
});
