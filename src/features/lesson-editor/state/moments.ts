// Turns what a run shows into steps.

import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, ENGINE_VERSION, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { MAX_HIGHLIGHT_TARGETS } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getCaptionStore } from '#ui/cluster/caption/use-caption.ts'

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

/** Returns the moment that a run shows. */
export function getMoment({ player, state }: Run): StoredPosition {
  const { frame } = state.getState()
  const at = Math.floor(player.now) as Micros
  return { at, skip: frame?.at === at ? frame.eventCountNow : null }
}

/** Returns a step for the moment that a run shows. Its text and subject are those of the caption. */
export function captureMoment(run: Run, scene: Scenario): LessonStep {
  const { record, text } = getCaptionStore(run).getState()
  const isRecent = record !== null && 'fact' in record && !text?.isIdle && !text?.isCutOff
  return {
    ...BLANK_STEP,
    ...getMoment(run),
    scene,
    text: joinSentences(text?.headline ?? '', text?.detail ?? ''),
    targets: isRecent ? findHighlightTargetsForFact(record.fact).slice(0, MAX_HIGHLIGHT_TARGETS) : [],
    shows: choosePanes(run.state.getState().frame),
  }
}

/** Returns what a step shows of a frame: the logs appear once there is an entry. */
export const choosePanes = (frame: Frame | null): LessonStep['shows'] =>
  frame?.servers.every(({ lastIndex }) => lastIndex === 0) ? [] : ['ring', 'logs']
