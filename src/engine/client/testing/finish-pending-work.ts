import { expect, vi } from 'vitest'
import { hasPendingWork } from '../pending-work.ts'

/**
 * Waits until code has loaded and no work, such as a save, is pending. After a test, this keeps its work from changing
 * the next test's storage or stores. Close any run whose worker will not respond first, or this times out.
 *
 * After `vi.resetModules`, import this again, because the fresh modules count their work separately.
 */
export async function finishPendingWork(): Promise<void> {
  await expect
    .poll(() => vi.dynamicImportSettled().then(hasPendingWork), { interval: 0, message: 'pending work' })
    .toBe(false)
}
