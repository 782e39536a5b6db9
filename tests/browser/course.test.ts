// Tests a lesson that `odradek course` serves: reading, stepping and changing a setting.
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { program } from './simulated';

let served: ChildProcess;
let address = '';
let browser: Browser;

beforeAll(async () => {
  const environment = { ...process.env, DISPLAY: '', WAYLAND_DISPLAY: '', LC_ALL: 'C' };
  const child = spawn(program, ['course', '3', '--port', '0'], {
    env: environment,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  served = child;
  address = await new Promise<string>((resolve, fail) => {
    createInterface(child.stdout).once('line', resolve);
    child.once('exit', (code) => {
      fail(new Error(`${program} ended with ${String(code)}`));
    });
  });
  browser = await chromium.launch({ executablePath: process.env.ODRADEK_BROWSER ?? 'chromium' });
}, 1_200_000); // The program may have to be built.
afterAll(async () => {
  served.kill('SIGINT');
  await browser.close();
});

test('a lesson is read, stepped through, and run with another setting', async () => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(address);
  const lesson = page.getByRole('article', { name: 'Lesson' });
  await lesson.getByRole('heading', { name: /^3\. / }).waitFor();

  const answer = lesson.getByText('18 orders instead of 98', { exact: false });
  expect(await answer.isVisible()).toBe(false);
  await lesson.getByText('Answer 1').click();
  await answer.waitFor();

  await page.locator('header').click();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => new URL(page.url()).hash).toMatch(/t=/);

  await lesson.getByLabel('latency').fill('soon');
  await lesson.getByRole('button', { name: 'Run again' }).click();
  await expect.poll(() => lesson.getByRole('alert').innerText()).toContain('soon');
  await lesson.getByLabel('latency').fill('100ms');
  await lesson.getByRole('button', { name: 'Run again' }).click();
  await page.getByText('--set /timeline/0/with/latency=100ms').first().waitFor();
  expect(await lesson.getByRole('alert').count()).toBe(0);

  await lesson.getByRole('link', { name: /^4\. / }).click();
  await lesson.getByRole('heading', { name: /^4\. / }).waitFor();

  // Long names, in the story and among the settings, stay on the page.
  const overflows = (): Promise<number[]> =>
    page.evaluate(() =>
      [document.documentElement, ...document.querySelectorAll('.lesson, .lesson pre')]
        .map((part) => part.scrollWidth - part.clientWidth)
        .filter((pixels) => pixels > 0),
    );
  expect(await overflows()).toEqual([]);
  await lesson.getByRole('link', { name: /^5\. / }).click();
  await lesson.getByRole('heading', { name: /^5\. / }).waitFor();
  expect(await overflows()).toEqual([]);
  expect(complaints).toEqual([]);
});

test('the lost and duplicated invoices of a pipeline are in view', async () => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(new URL('/07-once', address).href);
  const table = page.locator('.tables table').first();
  const printed = await page.locator('.lesson pre').first().innerText();
  for (const count of [/at-most-once\s+\w+\s+0\s+(\d+)/, /at-least-once\s+ok\s+0\s+0\s+(\d+)/]) {
    const name = new RegExp(`\\b${count.exec(printed)?.[1] ?? 'none'}\\b`);
    const cell = await table.getByRole('cell', { name }).first().boundingBox();
    expect(cell && cell.x + cell.width).toBeLessThan(1440);
  }
  const cutOff = await page
    .locator('.lesson pre')
    .evaluateAll((blocks) => blocks.filter((one) => one.scrollWidth > one.clientWidth).length);
  expect(cutOff).toBe(0);
});
