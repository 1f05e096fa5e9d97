import type { Budget } from '../common/report.ts'

/** Something that a user waits for. */
export interface Wait<Perform> {
  /** In it, `{size}` stands for the size of the input. */
  readonly name: string
  /** The size of a small input. The wait is also measured with one that is ten times as large. */
  readonly size?: number
  /** The limit on the time, in ms or relative to the baseline. By default, it is that of `NO_HIGHER`. */
  readonly budget?: Budget
  /** How often to measure, three times by default. The median counts. */
  readonly rounds?: number
  /** Whether the last release lacks the feature, so that there is no baseline. */
  readonly isNew?: boolean
  readonly perform: Perform
}

/** What one wait took. */
export interface Cost {
  readonly ms: number
  /** The peak resident memory of the tab with its workers, or of the command. */
  readonly peakMb: number
  /** The longest task on the page's main thread, or 0 if none took 50 ms. A command has none. */
  readonly stallMs?: number
  /** The size of the file that was saved, if any. */
  readonly fileBytes?: number
}
