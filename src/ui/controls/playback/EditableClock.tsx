import { parseTypedNumber } from '#core/base/parse-number.ts'
import { t } from '#core/i18n/translate.ts'
import { seekToTime } from '#services/actions/playback.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { type EditableValue, InlineEdit } from '../../components/InlineEdit.tsx'
import { SimulationClock } from '../../components/SimulationClock.tsx'

/** The latest time that a scenario can refer to. */
const MAX_TIME_MICROS = 1_000_000_000_000
const MICROS_PER_MS = 1000

/** The simulation's clock. Typing a time into it seeks to that time, simulating up to there if necessary. */
export function EditableClock() {
  const run = useRun()
  const value: EditableValue = {
    label: t('the current time, in ms'),
    isNumeric: true,
    getText: () => `${Math.floor(run.player.now) / MICROS_PER_MS}`,
    // Returns an error message, or `null` if the text is accepted.
    commit(text) {
      const at = parseTypedNumber(text.replace(/ms$/, ''), MICROS_PER_MS)
      if (at === null || at > MAX_TIME_MICROS)
        return t(
          /* id: invalidTime */ 'Enter a time from 0 to {max, number} ms, with at most three decimals.',
          {
            max: MAX_TIME_MICROS / MICROS_PER_MS,
          },
        )
      run.afterQueuedActions(() => seekToTime(run, at))
      return null
    },
  }
  return (
    <InlineEdit value={value} field="time">
      <SimulationClock run={run} />
    </InlineEdit>
  )
}
