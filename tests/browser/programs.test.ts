// The report of a run with programs: their printed lines and the drain phase.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { OutputLine, Report } from '../../tools/cli/report/page/src/report';
import { lostWrites, reportOf } from './made';
import { inBrowser } from './opened';

const open = inBrowser();
const markup = '</script><img src=x onerror="console.log(1)">';

function withPrograms(omitted: number): Report {
  const lines = Array.from({ length: 60 }, (_, i): OutputLine => [
    i * 5e5,
    0,
    'stdout',
    `billed ${String(i)}`,
  ]);
  lines.push([50e6, 0, 'stderr', markup]);
  return reportOf({
    name: 'billing',
    verdict: 'held',
    draining: 40e6,
    settling: 60e6,
    end: 100e6,
    processes: [{ name: 'app[0]', kind: 'program' }],
    output: { lines, omitted },
  });
}

async function hoverAtHalfTime(page: Page, lane: string): Promise<void> {
  const name = await page.locator('.names li', { hasText: lane }).boundingBox();
  const plot = await page.locator('.tile .plot').first().boundingBox();
  if (!name || !plot) throw new Error(`there is no lane ${lane}`);
  await page.mouse.move(plot.x + plot.width / 2, name.y + name.height / 2);
}

test('the lanes show the drain phase and printed lines', async () => {
  const { page, complaints } = await open(withPrograms(0));
  const tooltip = () => page.locator('.hover .words').innerText();
  await hoverAtHalfTime(page, 'Phase');
  await expect.poll(tooltip).toContain('drain');
  await hoverAtHalfTime(page, 'output');
  await expect.poll(tooltip).toContain(markup);
  expect(await page.getByText('Lines omitted').count()).toBe(0);
  expect(complaints).toEqual([]);
});

test('a search finds a line as text, and leads to its time', async () => {
  const { page, complaints } = await open(withPrograms(7));
  const output = page.getByRole('region', { name: 'Program output' });
  expect(await output.innerText()).toContain('Lines omitted from this report: 7.');
  await output.getByLabel('Search').fill('STDERR');
  await expect.poll(() => output.locator('samp').allInnerTexts()).toEqual([markup]);
  await output.getByLabel('Search').fill('billed 57');
  await output.getByRole('button', { name: 'billed 57' }).click();
  await expect.poll(() => page.locator('.moment samp').last().innerText()).toBe('billed 57');
  expect(await page.locator('img').count()).toBe(0);
  expect(complaints).toEqual([]);
});

test('the page claims neither causes nor assignments for programs', async () => {
  const report = withPrograms(0);
  for (const run of report.runs) {
    run.steps = [{ t: 1e6, event: 1, process: -1, what: 'app[0] is killed', weight: 3 }];
    run.findings = [{ law: 'output-missing', text: 'lost', t: 1e6, application: true, steps: [0] }];
    run.groups = [
      {
        name: 'billing',
        state: [[0, 'Stable', 1]],
        commits: [{ partition: 0, t: [0], offset: [1] }],
      },
    ];
  }
  const { page } = await open(report);
  expect(await page.locator('.story h2').innerText()).toBe('Nearest faults');
  expect(await page.locator('table.group').innerText()).toContain('not recorded');
});

test('a run without programs has no output section', async () => {
  const { page } = await open(lostWrites());
  await page.getByRole('region', { name: 'Events' }).waitFor();
  expect(await page.getByRole('region', { name: 'Program output' }).count()).toBe(0);
});
