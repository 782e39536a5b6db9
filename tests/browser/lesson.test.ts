// Tests a lesson beside its run, and reruns with other settings through a local server.
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Report } from '../../tools/cli/report/page/src/report';
import { lostWrites, sweep } from './made';
import { filled, inBrowser } from './opened';

const open = inBrowser();

const lesson: Report = {
  ...lostWrites(),
  lesson: {
    title: 'What acks=all waits for',
    html: '<p>It waits for <b>all in sync</b>.</p><img src=x onerror=alert(1)><script>alert(2)</script>',
    action: '/run',
    settings: [{ name: 'min', label: 'min.insync.replicas', value: '1', choices: ['1', '2'] }],
  },
};

let server: Server;
const asked: string[] = [];

beforeAll(async () => {
  server = createServer((request, response) => {
    if (request.method === 'GET') {
      response.setHeader('Content-Type', 'text/html');
      response.end(filled(lesson));
      return;
    }
    request.on('data', (part: Buffer) => asked.push(part.toString()));
    request.on('end', () => response.end(JSON.stringify(sweep())));
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
});
afterAll(() => {
  server.close();
});

test('its text is shown, and nothing in it runs', async () => {
  const { page } = await open(lesson);
  page.on('dialog', () => {
    throw new Error('a script of the lesson has run');
  });
  await page.reload();
  const text = page.getByRole('article', { name: 'Lesson' });
  await expect.poll(() => text.innerText()).toContain('It waits for all in sync.');
  await expect.poll(() => page.locator('img').count()).toBe(0);
  await expect.poll(() => text.locator('script').count()).toBe(0);
});

test('other settings bring another run', async () => {
  const { page } = await open(lesson);
  await page.goto(`http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`);
  await page.getByLabel('min.insync.replicas').selectOption('2');
  await page.getByRole('button', { name: 'Run again' }).click();
  await page.getByText('Variants').waitFor();
  expect(asked.map((body) => JSON.parse(body) as unknown)).toEqual([{ settings: { min: '2' } }]);
});
