import { useEffect } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { describeIntervention } from '#content/narration/interventions.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { layOutUpcomingMarks } from './seek-bar-layout.ts'
import { useSeekBarState } from './seek-bar-state.ts'
import './seek-bar.css'

/** How far ahead of the playhead to simulate. There is a limit because playback has to wait meanwhile. */
const MAX_LOOKAHEAD_MICROS = 10_000_000

interface Props {
  /** The part of the script that lies ahead of the playhead. */
  readonly items: readonly ScriptItem[]
  /** The viewing time that the bar covers. */
  readonly spanMs: number
  /** The width of the bar, in pixels. */
  readonly width: number
}

/**
 * Marks on the seek bar the interventions that the script will still perform, so that none seems to happen by itself.
 * Interventions that are close share a mark.
 */
export function UpcomingInterventions({ items, spanMs, width }: Props) {
  useSimulateAhead()
  const positions = useSeekBarState(
    useShallow(({ schedule, viewingMs }) =>
      items.map(({ at }) => {
        // Playback takes a while over an instant with several events, so the start of the intervention's instant may
        // already lie behind the playhead. The mark then stays at the playhead.
        const startMs = schedule.viewingTimeOf({ at, eventCount: 0 })
        const ms = Math.max(startMs, viewingMs)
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

/**
 * Simulates ahead toward the last intervention. Time that has not been simulated counts as idle and takes little
 * viewing time, so the marks would otherwise be drawn too far to the left.
 */
function useSimulateAhead(): void {
  const run = useRun()
  const script = useRunState(({ scenario }) => scenario.script)
  useEffect(() => {
    if (!run.capabilities.canSimulateAhead) return
    let isCancelled = false
    void run.player.settled().then(() => {
      const lastInterventionAt = script.at(-1)?.at ?? 0
      const limit = Math.floor(run.player.now) + MAX_LOOKAHEAD_MICROS
      return run.simulateTo(micros(Math.min(lastInterventionAt, limit)), () => isCancelled)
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
