/**
 * URLs of the released dashboards still open what they named. A URL has the uid of a dashboard, and may have the id of
 * a panel (`viewPanel=8`) and values of variables (`var-node=kmc`). A release's `dashboards.json` lists them.
 */
import { describe, expect, test } from 'vitest';
import { dashboards, panelsOf } from '../helpers/grafana/dashboards.ts';
import { readReleased } from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';

interface Released {
  readonly variables: readonly { readonly name: string; readonly multi: boolean }[];
  /** The title of each panel and section, by id. */
  readonly panels: Readonly<Record<string, string>>;
}

const released = commitsSince('0.3.0').flatMap((commit) =>
  Object.entries<Released>(JSON.parse(readReleased(`${commit}/dashboards.json`))).map(([uid, dashboard]) => ({
    commit,
    uid,
    ...dashboard,
  })),
);

const verdicts = 'Invariants';
const timeline = 'Which algorithm ran, who led, and who was not running';
const offsets = 'Clock offset from true time (above zero: ahead)';

/** The present title of each released panel that has stayed under another title. */
const renamed: Readonly<Record<string, string>> = {
  'Clock spread': 'Spread',
  'Invariant violations': 'Bugs',
  'Clock error': offsets,
  'Clock error (above zero: ahead of true time)': offsets,
  'Offset from the leader': 'Offset from the leader (above zero: ahead of the leader)',
  'Offset from the leader now, in ms (positive: ahead of the leader)': 'Offsets now, in ms',
  'Offsets now, in ms ahead of the leader (or of the mean, if none or several lead)': 'Offsets now, in ms',
  'Clock spread over time': 'Clock spread over time (logarithmic)',
  'Estimated offset from the leader': 'Offset as each node estimates it',
  'Synchronisation rounds': 'Synchronisation rounds in 10 s',
  'Clock invariants': verdicts,
  'Error bounds': 'Drift',
  'Drift and error bounds': 'Drift',
  'Election messages by type': 'Election messages sent in the last 10 s',
  'Election messages delivered in the last 10 s': 'Election messages sent in the last 10 s',
  'Suspected failures': 'Suspected failures in the last 10 s',
  'Election invariants': verdicts,
  'Clock spread now (limit: 10 ms)': 'Spread',
  'Active faults': 'Link or clock faults',
  'Messages lost in 5 s': 'Lost on links in 5 s',
  'Stale writes in 1 min': 'Unsafe writes',
  'Last election: messages': 'Last election: delivered',
  Down: 'Not running',
  'Who led, and who was down': timeline,
  'Who led, and who was not running': timeline,
  'Stale writes rejected': 'Writes refused',
  'Stale writes accepted': 'Unsafe writes',
  'Entries per second': 'Entries of each member in the last 10 s',
  'Lock incidents': 'Lock incidents in the last 10 s',
  'Overlaps over time': 'Overlaps and stale writes in the last 10 s',
  'Mutual exclusion invariants': verdicts,
  'Message loss': 'Lost on links in 5 s',
  'One-way delay by link': 'Delay by sender (10 s mean)',
  'One-way delay from each node': 'Delay by sender (10 s mean)',
  'Spread of members (limit: 10 ms)': 'Spread',
  'Most messages predicted': 'Predicted maximum',
  'Lasting link or clock faults': 'Link or clock faults',
  'Delay to running nodes, by sender (10 s mean)': 'Delay by sender (10 s mean)',
  'Entries in 1 min': 'Entries',
  'Overlaps in 1 min': 'Overlaps',
  'Writes refused in 1 min': 'Writes refused',
  'Unsafe writes in 1 min': 'Unsafe writes',
};

/** The first section's title had a command after its question. */
const withoutCommand = (title) => title.replace(/\? .*docker compose .*/, '?');

describe.each(released)('$uid of $commit', ({ uid, variables, panels }) => {
  const dashboard = dashboards.find((each) => each.uid === uid);
  const present: readonly { readonly id: number; readonly title: string }[] = [
    ...dashboard.panels.filter(({ type }) => type === 'row'),
    ...panelsOf(dashboard),
  ];
  const titles = new Map(
    Object.entries(panels).map(([id, title]) => [Number(id), renamed[title] ?? withoutCommand(title)]),
  );

  test('keeps the id of each panel that stays, and gives no released id to another panel', () => {
    const kept = present.filter(({ id, title }) => titles.has(id) || [...titles.values()].includes(title));
    expect(kept.length).toBeGreaterThan(0);
    for (const { id, title } of kept) expect(titles.get(id), `panel ${id}`).toBe(title);
  });

  test('has every released variable, and its panels obey each selector', () => {
    const queries = panelsOf(dashboard).flatMap(({ targets }) => targets.map(({ expr }) => expr));
    for (const { name, multi } of variables) {
      const variable = dashboard.templating.list.find((each) => each.name === name);
      expect(variable, name).toMatchObject({ type: 'query' });
      expect([variable.multi ?? false, variable.skipUrlSync ?? false], name).toEqual([multi, false]);
      if (multi) expect(queries.join()).toContain(`=~"$${name}`);
    }
  });
});
