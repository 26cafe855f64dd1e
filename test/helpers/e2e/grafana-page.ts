/**
 * Checks a dashboard that is open in a browser. The expected panels come from the dashboard's JSON, so a page that
 * draws nothing fails. The test ids are those of @grafana/e2e-selectors 13.2.3.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { type DashboardJson, type PanelJson, panelsOf } from '../grafana/dashboards.ts';

const ids = {
  panel: 'data-testid Panel header ',
  content: 'data-testid panel content',
  queryError: 'data-testid Panel status error',
  crash: 'data-testid Alert error',
  plot: 'uplot-main-div',
  legendItem: 'data-testid VizLegend series ',
};

/** Grafana draws a panel only while it is in view, so the window must hold a whole dashboard with its rows expanded. */
export const viewport = { width: 1600, height: 5000 };

const readPanels = (page: Page) =>
  page.locator(`[data-testid^="${ids.panel}"]`).evaluateAll(
    (elements, ids) =>
      elements.map((element) => ({
        title: element.getAttribute('data-testid')?.slice(ids.panel.length),
        text: element.querySelector(`[data-testid="${ids.content}"]`)?.textContent.trim() ?? '',
        hasError: element.querySelector(`[data-testid="${ids.queryError}"], [data-testid="${ids.crash}"]`) !== null,
        hasPlot: element.querySelector(`[data-testid="${ids.plot}"] canvas`) !== null,
        hasLegend: element.querySelector(`[data-testid^="${ids.legendItem}"]`) !== null,
      })),
    ids,
  );

type ShownPanel = Awaited<ReturnType<typeof readPanels>>[number];

/** Returns why a panel does not count as drawn, or undefined if it does. */
function findProblem({ type, fieldConfig, options }: PanelJson, shown: ShownPanel | undefined): string | undefined {
  if (shown === undefined) return 'is not on the page';
  const isEmpty = shown.text === fieldConfig.defaults.noValue;
  if (type === 'stat')
    return isEmpty || /^($|No data|Loading)/.test(shown.text) ? `shows no value: "${shown.text}"` : undefined;
  // A graph has its own text for "No data" only if it is empty in a healthy cluster.
  if (isEmpty) return undefined;
  if (!shown.hasPlot) return `shows no plot: "${shown.text}"`;
  return options?.legend.showLegend === false || shown.hasLegend ? undefined : 'has no legend';
}

/**
 * Expands the rows and waits until every panel is drawn. Returns the problems: at once if a panel shows an error,
 * otherwise those that remain after `timeoutMs`.
 */
export async function checkDashboard(page: Page, dashboard: DashboardJson, timeoutMs: number): Promise<string[]> {
  const expected = panelsOf(dashboard);
  if (expected.length === 0) throw new Error(`${dashboard.uid}: there are no panels to check`);
  // Both of Grafana's row layouts label the button this way; their test ids differ.
  const collapsedRows = page.getByRole('button', { name: /^Expand row / });
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const rowCount = await collapsedRows.count();
    if (rowCount > 0) await collapsedRows.last().click();
    const shown = await readPanels(page);
    const errors = shown
      .filter(({ hasError }) => hasError)
      .map(({ title, text }) => `"${title}" shows an error: "${text}"`);
    if (errors.length > 0) return errors;
    const problems = expected.flatMap((panel) => {
      const problem = findProblem(
        panel,
        shown.find(({ title }) => title === panel.title),
      );
      return problem === undefined ? [] : [`"${panel.title}" ${problem}`];
    });
    if (problems.length === 0 || performance.now() > deadline) return problems;
    await pause(250);
  }
}
