/**
 * Starts the Compose cluster, opens the home page and each dashboard in Chromium, and exits with 1 unless every panel
 * is drawn without an error, and Grafana has logged none but those of cancelled queries. No error may reach the terminal.
 * Each dashboard refreshes at its own interval, as it does for a user. Screenshots go to dist/grafana/. The check needs
 * the real Grafana image, and is therefore in none of the test suites.
 */
import type { Browser } from 'playwright-core';
import { startChromium } from '../../test/helpers/browser/chromium.ts';
import { errorsIn, eventually, inStep, report, start } from '../../test/helpers/e2e/cluster.ts';
import { checkDashboard, viewport } from '../../test/helpers/e2e/grafana-page.ts';
import { type DashboardJson, dashboards } from '../../test/helpers/grafana/dashboards.ts';

const timeoutMs = Number(process.argv[2] ?? 120) * 1_000;
if (!(timeoutMs > 0)) {
  console.error('usage: node tools/docs/grafana.ts [seconds to wait for each dashboard]');
  process.exit(2);
}

interface GrafanaPage {
  readonly name: string;
  readonly path: string;
  readonly dashboard: DashboardJson;
}

const home = dashboards.find(({ uid }) => uid === 'lockstep-clocks');
if (home === undefined) throw new Error('there is no home dashboard');
const pages: readonly GrafanaPage[] = [
  { name: 'home', path: '/', dashboard: home },
  ...dashboards.map((dashboard) => ({ name: dashboard.uid, path: `/d/${dashboard.uid}`, dashboard })),
];

async function checkPage(browser: Browser, url: string, { name, path, dashboard }: GrafanaPage): Promise<string[]> {
  const page = await browser.newPage({ viewport, locale: 'en-US' });
  // The queries of variables belong to no panel.
  const failedQueries = new Set<string>();
  page.on('response', (response) => {
    const { pathname } = new URL(response.url());
    if (response.status() >= 400 && /\/query$|\/api\/v1\//.test(pathname))
      failedQueries.add(`${pathname} answered ${response.status()}`);
  });
  await page.goto(url + path);
  const problems = await checkDashboard(page, dashboard, timeoutMs);
  await page.screenshot({ path: `dist/grafana/${name}.png` });
  await page.close();
  return [...problems, ...failedQueries];
}

function reportProblems(subject: string, success: string, problems: readonly string[]): void {
  report([`${subject}: ${problems.length === 0 ? success : 'FAILED'}`, ...problems].join('\n  '));
  if (problems.length > 0) process.exitCode = 1;
}

const { here, observed, end } = await start();
try {
  await eventually('the clocks are synchronised', 120_000, observed.latest, inStep);
  await using browser = await startChromium();
  for (const page of pages)
    reportProblems(page.name, 'every panel is drawn', await checkPage(browser, here.grafana, page));
  reportProblems('the terminal', 'no error', errorsIn(await here.compose('logs', '--no-color', 'grafana')));
  const log = await here.compose('exec', '-T', 'grafana', 'cat', '/var/log/grafana/grafana.log');
  // A page that closes or refreshes cancels its queries.
  const errors = errorsIn(log).filter((line) => !/(?:context|request) canceled/.test(line));
  reportProblems("Grafana's log", 'no error', errors);
} finally {
  if (process.exitCode === 1) console.error(await here.compose('logs', '--no-color', '--tail', '50', 'grafana'));
  await end();
}
