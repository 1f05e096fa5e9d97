import type { FullConfig, Reporter, Suite } from '@playwright/test/reporter'

/** Ends the run's output with a line for each test that was retried, so that a passing run cannot hide a race. */
export default class RetryReporter implements Reporter {
  private suite: Suite | undefined

  onBegin(_config: FullConfig, suite: Suite): void {
    this.suite = suite
  }

  onEnd(): void {
    for (const test of this.suite?.allTests() ?? []) {
      if (test.results.length < 2) continue
      const title = test.titlePath().filter(Boolean).join(' › ')
      process.stdout.write(`RETRIED, then ${test.ok() ? 'passed' : 'failed again'}: ${title}\n`)
    }
  }
}
