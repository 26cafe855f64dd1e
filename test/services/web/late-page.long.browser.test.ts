import { expect, it, onTestFinished } from 'vitest';
import { visitSimulated } from '../../helpers/browser/simulated.ts';

it('says what a switch changed, although the page was opened after it', async () => {
  const { lab, page, show, end } = await visitSimulated();
  onTestFinished(end);
  await page.request.post(new URL('/api/commands', lab.url).href, {
    headers: { authorization: 'Bearer operator' },
    data: { id: '1', verb: 'switch', args: ['mutex=raymond'] },
    failOnStatusCode: true,
  });
  lab.fastForward(5);
  await page.reload();
  await show('Verdicts');
  expect(await page.getByText(/\(change 1\)/).textContent()).toContain('switched to mutex=raymond (change 1)');
});
