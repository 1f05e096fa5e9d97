import type { ReactNode } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import { getCurrentStep, getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { CloseUp } from '#ui/close-up/CloseUp.tsx'
import { findCloseUp } from '#ui/close-up/use-close-up.ts'
import { LogsOrDecision } from '#ui/cluster/decision/LogsOrDecision.tsx'
import { LiveRing } from '#ui/cluster/stage/LiveRing.tsx'
import { RunContext } from '#ui/hooks/run-context.ts'

interface Props {
  readonly frozenRun: Run
  readonly hasLogs: boolean
  /** Extra content to show below the logs. */
  readonly children?: ReactNode
}

/** A static, printable figure of a run's current frame: the step's close-up, or the stage and perhaps the logs. */
export function HandoutFigure({ frozenRun, hasLogs, children }: Props) {
  const step = getCurrentStep(getLessonStore(frozenRun).getState())
  const closeUp = step && findCloseUp(step)
  if (closeUp !== undefined)
    return (
      <RunContext value={frozenRun}>
        <div className="handout-figure handout-close-up">
          <CloseUp id={closeUp} minFontSize={PRINT_FONT_SIZE_PX} />
          {children}
        </div>
      </RunContext>
    )
  return (
    <RunContext value={frozenRun}>
      <div className="handout-figure">
        {/* Inert, because the controls inside are only illustrations. */}
        <div className="stage" style={STAGE_SIZE} inert>
          <LiveRing
            options={{ ...STAGE_SIZE, minFontSize: PRINT_FONT_SIZE_PX, showsLogs: !hasLogs }}
            isLesson
          />
        </div>
        <div>
          {hasLogs && (
            <div inert>
              <LogsOrDecision />
            </div>
          )}
          {children}
        </div>
      </div>
    </RunContext>
  )
}

/** The size of the printed ring, in CSS pixels (96 per inch). */
const STAGE_SIZE = { width: 320, height: 226 }
const PRINT_FONT_SIZE_PX = 9
