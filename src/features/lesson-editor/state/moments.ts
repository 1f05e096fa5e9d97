import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { DEFAULT_SCENARIO, ENGINE_VERSION, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { MAX_HIGHLIGHT_TARGETS } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getRestStage } from '#engine/client/schedule/stage-rests.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findPlanRest } from '#services/actions/plan-state.ts'
import { getCaptionStore } from '#ui/caption/use-caption.ts'

/** Returns a scenario as the scene of a step, without what only the simulator needs. */
export const toScene = (scenario: Scenario): Scenario => ({
  ...scenario,
  engine: ENGINE_VERSION,
  name: '',
  view: DEFAULT_SCENARIO.view,
  steps: [],
})

/** Returns a step that shows a cluster which has just started. */
export const createClusterStep = (servers: number): LessonStep => ({
  ...BLANK_STEP,
  title: t('{count, plural, one {# server starts} other {# servers start}} without a leader', {
    count: servers,
  }),
  scene: toScene({ ...FRESH_SCENARIO, servers }),
  shows: ['ring', 'logs'],
})

/** Returns the position of a run's playhead, rounded down to a whole microsecond, and any stage shown there. */
export function getPlayheadPosition({ player, state }: Run): Bookmark {
  const moment = player.getMoment()
  if (moment === null) return afterEventsAt(Math.floor(player.now) as Micros)
  const { frame, position, beat } = moment
  const { stepping } = state.getState()
  const playhead = player.currentPosition(frame)
  if (stepping === 'stuck') return { ...playhead, stage: stepping }
  if (beat === null || (stepping !== 'beat' && (beat.stage ?? position.stage) === undefined)) return playhead
  const atStage = { ...playhead, stage: getRestStage(beat) }
  return player.hasStage(atStage) ? atStage : playhead
}

/** Like `getPlayheadPosition`, but goes back to a stage whose caption is still being read while the run moves on. */
export function getCaptionPosition(run: Run): Bookmark {
  const playhead = getPlayheadPosition(run)
  // The caption of a plan's rest is about the playhead, and not about the last beat.
  if (findPlanRest(run) !== null) return playhead
  const { beat, phase } = run.player.getMoment() ?? {}
  if (playhead.stage !== undefined || beat?.stage === undefined || phase !== 'new') return playhead
  const atStage = { ...afterEventsAt(beat.position.at as Micros), stage: getRestStage(beat) }
  return run.player.hasStage(atStage) ? atStage : playhead
}

/** Returns a step for the moment that a run shows. Its text and highlights come from the current caption. */
export function captureMoment(run: Run, scene: Scenario): LessonStep {
  const { record, text } = getCaptionStore(run).getState()
  // A caption about the cluster's state, such as that it is idle or lacks a quorum, has no event to highlight.
  const describesEvent = record !== null && 'fact' in record && !text?.isIdle && !text?.isCutOff
  const position = getCaptionPosition(run)
  // A stage marks its own subject.
  const needsTargets = describesEvent && position.stage === undefined
  return {
    ...BLANK_STEP,
    ...position,
    scene,
    text: joinSentences(text?.headline ?? '', text?.detail ?? ''),
    targets: needsTargets ? findHighlightTargetsForFact(record.fact).slice(0, MAX_HIGHLIGHT_TARGETS) : [],
    shows: choosePanes(run.state.getState().frame),
  }
}

/**
 * Chooses a step's pictures for a state of the cluster. While every log is empty, the list is empty, which shows only
 * the ring. Otherwise, the logs are shown too.
 */
export const choosePanes = (frame: Frame | null): LessonStep['shows'] =>
  frame?.servers.every(({ lastIndex }) => lastIndex === 0) ? [] : ['ring', 'logs']
