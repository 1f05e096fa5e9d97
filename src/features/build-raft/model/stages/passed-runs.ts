import { t } from '#core/i18n/translate.ts'

/** How many runs of each kind a program has passed. */
export interface PassedRuns {
  readonly scripted: number
  readonly random: number
}

/** Says what a pass rests on. */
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
