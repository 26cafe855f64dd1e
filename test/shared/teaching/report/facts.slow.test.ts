/** The facts of a report, in runs whose faults reach into an episode. */
import { expect, it } from 'vitest';
import { RunJournal } from '../../../../shared/monitor/journal/run-journal.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { drawOffsets } from '../../../../shared/teaching/report/figures.ts';
import { writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { readScenarioText } from '../../../helpers/swarm/chapter-scenario.ts';

function capture(settings, ...timeline) {
  const file = { lockstep: 6, name: 'a', nodes: ['a', 'b', 'c'], ...settings, timeline };
  const run = runScenario(readScenarioText(JSON.stringify(file)));
  const journal = new RunJournal(run);
  for (const event of run.history) journal.observe(event);
  return captureRun(journal.finish(run.scenario.span), { nodes: run.scenario.nodes, setup: null });
}

const lastOf = ({ episodes }, kind) => episodes.findLast((episode) => episode.kind === kind);

it('gives a switch a section only if a member missed it, or if it has a note', () => {
  const count = (note, ...faults) => {
    const run = capture({ election: 'bully', span: '9s' }, ...faults, '5s switch --clock cristian');
    const episodes = [lastOf(run, 'switch')];
    const { sections } = writeRunReport({ ...run, episodes }, { isLeftOut: () => false, noteOf: () => note });
    return sections.filter((html) => html.includes('<h2>1. ')).length;
  };
  expect([count(''), count('mine'), count('', '3s kill a')]).toEqual([0, 1, 1]);
});

it('draws no dashed line for a change, and no line across the chart without a label', () => {
  const steps = Array.from({ length: 30 }, (_, i) => `${3 + i / 4}s step a 1ms`);
  const { svg } = drawOffsets(capture({ span: '30s' }, ...steps));
  const marks = [...svg.matchAll(/<path d="M\S+ (\S+)V([^"]+)"([^>]*)><title>[^<]*<\/title><\/path>(<text)?/g)];
  const isLine = ([, top, bottom]) => bottom - top > 10;
  expect(marks).toHaveLength(steps.length);
  expect(marks.map(isLine)).toEqual(marks.map(([, , , , label]) => label !== undefined));
  expect(new Set(marks.map(isLine)).size).toBe(2);
  expect(marks.filter(([, , , style]) => style.includes('dash'))).toEqual([]);
});
