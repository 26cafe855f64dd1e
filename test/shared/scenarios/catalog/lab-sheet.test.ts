/** The section `As on the lab sheet` shows the numbers of the run, and they add up as the lab sheet describes. */
import { describe, expect, it } from 'vitest';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const sheetOf = (name: string, seed: number): readonly string[] => {
  const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
  return scenario.labSheet?.(runScenario(scenario, seed)) ?? [];
};
/** Parses the time of day or the seconds at the end of a line, in microseconds. */
const parseMicroseconds = (line = ''): number => {
  const [, day, fraction = '0'] = /(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)\.(\d{6})$/.exec(line) ?? [];
  return day === undefined
    ? Math.round(Number(/(-?[\d.e-]+) seconds$/.exec(line)?.[1]) * 1e6)
    : Date.parse(`${day}Z`) * 1_000 + Number(fraction);
};

describe.each([1, 2, 3, 4])("Cristian's lines add up, seed %i", (seed) => {
  const sheet = sheetOf('cristian-devices', seed);
  it.each(['MOBILE', 'LAPTOP'])('for %s', (name) => {
    const [server, latency, actual, synchronized, error] = sheet
      .slice(sheet.indexOf(`Synchronising ${name}`) + 1)
      .map(parseMicroseconds) as [number, number, number, number, number];
    expect(Math.abs(server + latency / 2 - synchronized)).toBeLessThan(1);
    expect(actual - synchronized).toBe(error);
    // MOBILE starts fast, and LAPTOP slow.
    expect(Math.sign(error)).toBe(name === 'MOBILE' ? 1 : -1);
  });
});

it('a master reports that it has no clients, and includes each new client in the next cycle', () => {
  const sheet = sheetOf('berkeley-joining', 1);
  expect(sheet.slice(0, 3)).toEqual([
    'New synchroniztion cycle started.',
    'Number of clients to be synchronized: 0',
    'No client data. Synchronization not applicable.',
  ]);
  expect(sheet.filter((line) => line.endsWith('got connected successfully')).map((line) => line.split(' ')[0])).toEqual(
    ['KMC', 'MIT', 'TAPMI', 'SOLS'],
  );
  const counts = sheet.flatMap((line) => /synchronized: (\d)$/.exec(line)?.[1] ?? []).map(Number);
  expect(counts).toEqual(counts.toSorted());
  expect(counts.at(-1)).toBe(4);
});
