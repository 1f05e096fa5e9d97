import { DefaultReporter } from 'vitest/node'

/**
 * Vitest's default report, without the files that pass within `slowTestThreshold`. Vitest counts the tests that a tag
 * filter leaves out as skipped. They run at another size, so the summary omits them, and "skipped" means disabled.
 */
export default class TestSizeReporter extends DefaultReporter {
  /** @override @type {DefaultReporter['printTestModule']} */
  printTestModule(module) {
    const isSlow = module.diagnostic().duration > this.ctx.config.slowTestThreshold
    if (isSlow || module.state() === 'failed') super.printTestModule(module)
  }

  /** @override @type {DefaultReporter['reportTestSummary']} */
  reportTestSummary(files, ...otherArgs) {
    super.reportTestSummary(withoutOtherSizes(files), ...otherArgs)
  }
}

/**
 * Returns a copy of a tree of tests without those of other sizes, and without the suites and files that this empties.
 * @template {import('vitest').RunnerTask} Task
 * @param {Task[]} tasks
 * @returns {Task[]}
 */
function withoutOtherSizes(tasks) {
  return tasks.flatMap((task) => {
    if (task.type === 'test') return isFilteredOut(task) ? [] : [task]
    const remaining = withoutOtherSizes(task.tasks)
    // A file that fails to load has no tests, but must be counted.
    return remaining.length > 0 || task.result?.state === 'fail' ? [{ ...task, tasks: remaining }] : []
  })
}

/**
 * Whether the tag filter left a test out. Such a test never starts, unlike one that calls `skip()` while it runs.
 * `test.skip` would look the same, but the linter rejects it.
 * @param {import('vitest').RunnerTestCase} test
 */
const isFilteredOut = ({ mode, result }) => mode === 'skip' && result?.startTime === undefined
