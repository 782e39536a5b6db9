// The last line of every suite: how many passed and failed.
import type { Reporter, TestModule } from 'vitest/node';

export default class Summary implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    let [passed, failed] = [0, 0];
    for (const module of modules) {
      // A file that cannot be read is a failure, too.
      failed += module.errors().length;
      for (const test of module.children.allTests()) {
        if (test.result().state === 'passed') ++passed;
        else if (test.result().state === 'failed') ++failed;
        else {
          console.log(`SKIP  browser: ${test.fullName}`);
          // No browser test has a reason to be skipped in CI.
          if (process.env.CI) {
            ++failed;
            process.exitCode = 1;
          }
        }
      }
    }
    console.log(`${String(passed)} passed, ${String(failed)} failed`);
  }
}
