/** Tests that the link to Grafana keeps the displayed minute and the selected node. */
import { expect, it } from 'vitest';
import { dashboardUrl } from '../../../../services/web/text/dashboards.ts';

it('links to the last minute while live, and to the displayed minute while paused', () => {
  expect(dashboardUrl('http://localhost:3000', undefined)).toBe(
    'http://localhost:3000/d/lockstep-clocks?from=now-1m&to=now',
  );
  expect(dashboardUrl('http://lab:3000/grafana/', 1_795_000_000_123_456)).toBe(
    'http://lab:3000/grafana/d/lockstep-clocks?from=1794999940123&to=1795000000123',
  );
});

it('links to the selected node', () => {
  expect(dashboardUrl('http://localhost:3000', undefined, 'mit')).toBe(
    'http://localhost:3000/d/lockstep-clocks?from=now-1m&to=now&var-node=mit',
  );
});
