import { dequal } from 'dequal'
import { useMemo } from 'react'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { CLOSE_UP_IDS, type CloseUpId, isFigureId, type ScenarioStep } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { getCurrentStep, isAtOrSeekingStep, isLessonSuspended } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'

/** `CloseUp`, which is downloaded when a step first shows one. */
export const LazyCloseUp = lazyPane(() => import('./CloseUp.tsx').then((module) => module.CloseUp))

/** Returns the close-up that a step shows, if any. */
export const findCloseUp = ({ shows }: Pick<ScenarioStep, 'shows'>): CloseUpId | undefined =>
  CLOSE_UP_IDS.find((id) => shows.includes(id))

/** Where the current step's close-up goes. */
interface CloseUpPlacement {
  /** The close-up that replaces the ring. */
  readonly ring?: CloseUpId
  /** The close-up that replaces the logs. The ring then stays in its own pane. */
  readonly logs?: CloseUpId
  /** Whether the pane of the logs is needed even if the step does not show them. */
  readonly needsLogsPane: boolean
  /** Whether the ring's pane is hidden right now, so that the pane of the logs takes all the space. */
  readonly isRingOmitted: boolean
}

/** These close-ups make sense only at their step's position in the run. The others can show any state. */
const MOMENTARY_CLOSE_UPS: readonly CloseUpId[] = ['message', 'snapshot', 'history', 'stages']

/**
 * Returns where the current step's close-up goes. The ring and the logs come back when playback leaves the step, or
 * when the presenter picks a tool or causes a fault. If the presenter only sends commands, a close-up that can show
 * them stays. A figure of the paper always stays, but for a tool or a fault it moves to the pane of the logs.
 */
export function useCloseUp(): CloseUpPlacement {
  const run = useRun()
  const state = useLessonState((state) => state)
  const step = getCurrentStep(state)
  const id = step && findCloseUp(step)
  const stepAsksToOmitRing = step?.omits?.includes('ring') === true
  const hasFault = useHasImprovisedFault()
  // A step has a custom layout if it shows a close-up or omits the ring.
  const hasCustomLayout = id !== undefined || stepAsksToOmitRing
  const isFigure = id !== undefined && isFigureId(id)
  const isMomentary = id !== undefined && MOMENTARY_CLOSE_UPS.includes(id)

  // Every tool but `select` is used by clicking on the ring.
  const needsRing = useRunState(({ tool }) => tool !== 'select') || hasFault

  const usesCustomLayout = useRunState(({ frame }) => {
    if (isFigure) return true
    if (!hasCustomLayout || needsRing) return false
    // The step's layout already applies while the run is loading or playback is moving to the step.
    const isOnWayToStep = state.isPlayingToStep || state.isSeeking
    if (frame === null || isOnWayToStep) return true
    // The presenter's edits of the run suspend the lesson. Only the ring can show cut links.
    if (isLessonSuspended(run, state)) return frame.cuts.length === 0 && !isMomentary
    return isAtOrSeekingStep(run, state)
  })

  // When a custom layout stops applying, the logs come back along with the ring.
  if (!usesCustomLayout) return { needsLogsPane: hasCustomLayout, isRingOmitted: false }
  // A custom layout without a close-up only omits the ring.
  if (id === undefined) return { needsLogsPane: true, isRingOmitted: true }
  return step?.shows.includes('ring') || needsRing
    ? { logs: id, needsLogsPane: true, isRingOmitted: false }
    : { ring: id, needsLogsPane: false, isRingOmitted: false }
}

/**
 * Whether the presenter has added an action other than a command, such as a crash, to the lesson's script. That can
 * lead to an election, whose timers and votes only the ring shows.
 */
export function useHasImprovisedFault(): boolean {
  const scenario = useRunState((state) => state.scenario)
  const original = useLessonState(({ opened }) => opened?.scenario ?? scenario)
  return useMemo(
    () =>
      scenario !== original &&
      scenario.script.some(
        (item) => !isPartOfCommand(item.act) && !original.script.some((scripted) => dequal(scripted, item)),
      ),
    [scenario, original],
  )
}

/**
 * Whether an action only sends a command. A command that is sent while playback is paused adds two actions to the
 * script: the `Command`, and a `Deliver` of its request.
 */
const isPartOfCommand = (act: Intervention): boolean =>
  act.kind === 'Command' || (act.kind === 'Deliver' && act.message.from === MANUAL_CLIENT_ID)
