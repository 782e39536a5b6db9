// The table of `odradek assess`.
import { expect, test } from 'vitest';
import { inBrowser } from './opened';
import { simulate } from './simulated';

const open = inBrowser();

test('each cell with a result opens its own run', async () => {
  const report = simulate(
    {
      name: 'shop',
      cluster: { brokers: { count: 3 } },
      topics: { orders: { replicationFactor: 3 } },
      workloads: { shop: { type: 'producer', topic: 'orders', rate: '5/s', config: { acks: 1 } } },
    },
    ['assess', '--only', 'broker-crash,leader-cut-off', '--seeds', '2', '--no-remedies'],
  );
  const { page, complaints } = await open(report);
  const shown = () => page.locator('header option:checked').first().innerText();
  const buttons = (name: RegExp) => page.getByRole('row', { name }).getByRole('button');
  expect(await buttons(/zone/).count()).toBe(0);
  await buttons(/crashes/).click();
  await expect.poll(shown).toContain('a broker crashes');
  await buttons(/cut off/)
    .filter({ hasText: ' of ' })
    .first()
    .click();
  await expect.poll(shown).toContain('cut off');
  expect(await page.locator('body').innerText()).toMatch(/acknowledged records are lost/);
  expect(complaints).toEqual([]);
});
