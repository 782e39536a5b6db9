// Report data from a run of the program.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Report } from '../../tools/cli/report/page/src/report';

export const program =
  process.env.ODRADEK_PROGRAM ?? join(import.meta.dirname, '../../tools/odradek');

export function simulate(scenario: object, command = ['run']): Report {
  const folder = mkdtempSync(join(tmpdir(), 'odradek-run-'));
  const [input, output] = [join(folder, 'scenario.json'), join(folder, 'report.html')];
  try {
    writeFileSync(input, JSON.stringify({ version: 1, ...scenario }));
    const words = [...command, input, '--report', `html=${output}`];
    const { error, stderr } = spawnSync(program, words, { cwd: folder, encoding: 'utf8' });
    if (!existsSync(output)) throw error ?? new Error(`no report was written: ${stderr}`);
    const data = /id="report">(.*?)<\/script>/s.exec(readFileSync(output, 'utf8'));
    return JSON.parse(data?.[1] ?? '') as Report;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
