import { useEffect } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { describeIntervention } from '#content/narration/interventions.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { layOutUpcomingMarks } from './seek-bar-layout.ts'

/** Playback waits while the run is simulated ahead, so a long script is not simulated to its end. */
const MAX_LOOKAHEAD_MICROS = 10_000_000

interface Props {
  /** The part of the script that lies ahead of the playhead. */
  readonly items: readonly ScriptItem[]
  /** The viewing time that the bar covers, in milliseconds, and its width in pixels. */
  readonly spanMs: number
  readonly width: number
}

/** Marks the recorded interventions that are still to come on the seek bar, so that none seems to happen by itself. */
export function UpcomingInterventions({ items, spanMs, width }: Props) {
  const { player } = useRun()
  useSimulateAhead()
  const positions = useThrottledRunState(
    useShallow(() =>
      items.map(({ at }) => {
        // An instant with several events takes viewing time, so its start may already lie behind the playhead.
        const ms = Math.max(player.schedule.viewingTimeOf({ at, eventCount: 0 }), player.getViewingTime())
        return Math.round((width * ms) / spanMs)
      }),
    ),
  )
  return layOutUpcomingMarks(positions, width).map(({ index, count, left }) => {
    const name = describeMark(items[index] as ScriptItem, count - 1)
    return (
      <span
        key={index}
        className="upcoming-mark"
        style={{ left }}
        role="img"
        aria-label={name}
        data-on-right={left > width / 2}
      >
        <span className="seek-bar-tooltip">{name}</span>
      </span>
    )
  })
}

/** Simulates up to the last intervention. Until then, the schedule takes the way there for idle time. */
function useSimulateAhead(): void {
  const run = useRun()
  const script = useRunState(({ scenario }) => scenario.script)
  useEffect(() => {
    // A learner's program may be slow, or never return.
    if (run.hasProgram) return
    let isCancelled = false
    void run.player.settled().then(() => {
      const at = micros(Math.min(script.at(-1)?.at ?? 0, Math.floor(run.player.now) + MAX_LOOKAHEAD_MICROS))
      return run.simulateTo(at, () => isCancelled)
    })
    return () => {
      isCancelled = true
    }
  }, [run, script])
}

function describeMark({ act }: ScriptItem, otherCount: number): string {
  const intervention = describeIntervention(act)
  return otherCount === 0
    ? t('Coming up: {intervention}', { intervention })
    : t('Coming up: {intervention} (and {count} more)', { intervention, count: otherCount })
}
