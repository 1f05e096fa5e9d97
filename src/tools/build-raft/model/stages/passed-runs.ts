import { t } from '#core/i18n/translate.ts'

/** How many test runs a learner's Raft program has passed: those with scripted faults, and those with random ones. */
export interface PassedRuns {
  readonly scripted: number
  readonly random: number
}

/** Tells the learner how many runs their program has passed, and that this does not prove it correct. */
export const describePassedRuns = ({ scripted, random }: PassedRuns): string =>
  random === 0
    ? t(
        '{scripted, plural, one {# scripted run} other {# scripted runs}} showed no bug. Other runs still might.',
        { scripted },
      )
    : t(
        '{scripted} scripted runs and {random} runs with random faults showed no bug. Other runs still might.',
        { scripted, random },
      )
