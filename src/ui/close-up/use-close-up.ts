import { dequal } from 'dequal'
import { useMemo } from 'react'
import { CLOSE_UP_IDS, type CloseUpId, isFigureId, type ScenarioStep } from '#core/scenario/step.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { getCurrentStep, isAtOrSeekingStep, isLessonSuspended } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { useLessonState } from '../hooks/use-lesson-state.ts'
import { lazyPane } from '../lazy/lazy-component.tsx'

/** `CloseUp`, which is downloaded when a step first shows one. */
export const LazyCloseUp = lazyPane(() => import('./CloseUp.tsx').then((module) => module.CloseUp))

/** Returns the close-up that a step shows, if any. */
export const findCloseUp = ({ shows }: Pick<ScenarioStep, 'shows'>): CloseUpId | undefined =>
  CLOSE_UP_IDS.find((id) => shows.includes(id))

/** Where the current step's close-up goes. */
interface CloseUpPlacement {
  /** The close-up that replaces the ring. */
  readonly ring?: CloseUpId
  /** The close-up that replaces the logs, if the step also shows the ring. */
  readonly logs?: CloseUpId
  /** Whether the pane of the logs is needed even if the step does not show them. */
  readonly needsLogsPane: boolean
  /** Whether that pane fills the picture, because the step omits the ring. */
  readonly isRingOmitted: boolean
}

/** These close-ups are about one moment, whereas the others follow the run wherever it goes. */
const MOMENTARY_CLOSE_UPS: readonly CloseUpId[] = ['message', 'snapshot', 'history', 'stages']

/**
 * Places the current step's close-up. Away from the step, it gives way to the ring and the logs, unless it can show
 * the commands that a presenter sends. A figure always stays, but makes room for the ring after a fault.
 */
export function useCloseUp(): CloseUpPlacement {
  const run = useRun()
  const state = useLessonState((state) => state)
  const step = getCurrentStep(state)
  const id = step && findCloseUp(step)
  const omitsRing = step?.omits?.includes('ring') === true
  const hasFault = useHasImprovisedFault()
  const isShown = useRunState(({ frame, tool }) => {
    if (id !== undefined && isFigureId(id)) return true
    // The other tools are applied to the ring.
    if ((id === undefined && !omitsRing) || tool !== 'select' || hasFault) return false
    if (frame === null || state.isAnimating || state.isSeeking) return true
    if (!isLessonSuspended(run, state)) return isAtOrSeekingStep(run, state)
    // Neither the logs nor the variables show cut links.
    return frame.cuts.length === 0 && (id === undefined || !MOMENTARY_CLOSE_UPS.includes(id))
  })
  if (!isShown) return { needsLogsPane: id !== undefined || omitsRing, isRingOmitted: false }
  if (id === undefined) return { needsLogsPane: true, isRingOmitted: true }
  return step?.shows.includes('ring') || hasFault
    ? { logs: id, needsLogsPane: true, isRingOmitted: false }
    : { ring: id, needsLogsPane: false, isRingOmitted: false }
}

/**
 * Whether the presenter has done more to a step's cluster than send it commands. That can lead to an election, whose
 * timers and votes only the ring shows.
 */
export function useHasImprovisedFault(): boolean {
  const scenario = useRunState((state) => state.scenario)
  const original = useLessonState(({ opened }) => opened?.scenario ?? scenario)
  return useMemo(
    () =>
      scenario !== original &&
      scenario.script.some(
        (item) => !isPartOfCommand(item.act) && !original.script.some((other) => dequal(other, item)),
      ),
    [scenario, original],
  )
}

/** A command that is sent from a pause is also delivered at once. */
const isPartOfCommand = (act: Intervention): boolean =>
  act.kind === 'Command' || (act.kind === 'Deliver' && act.message.from === MANUAL_CLIENT_ID)
