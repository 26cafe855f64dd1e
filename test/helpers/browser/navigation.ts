/** Opens a view with the tabs, as a user does. */
import type { Page } from 'playwright-core';

export async function showView(page: Page, name: string): Promise<void> {
  const tabs = page.getByRole('navigation', { name: 'Views' });
  if (['Cluster', 'Verdicts', 'History', 'Scenarios'].includes(name))
    await tabs.getByRole('button', { name: /^More/ }).click();
  await tabs.getByRole('button', { name, exact: true }).click();
}
