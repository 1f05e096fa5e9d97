// Turns what a run shows into steps.

import type { Episode } from '#analysis/episodes/episode.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { formatEpisodeLabel } from '#content/narration/episodes.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import { formatNodeList } from '#content/narration/sentence.ts'
import type { Micros } from '#core/base/ids.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, ENGINE_VERSION, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { MAX_HIGHLIGHT_TARGETS } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { Run } from '#engine/client/run/run.ts'
import type { Position } from '#engine/protocol/protocol.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { listEpisodes } from '#services/actions/replay.ts'
import { addLesson } from '#services/lessons/saved-lessons.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { getCaptionStore, loadCaptionSentences } from '#ui/cluster/caption/use-caption.ts'
import type { Moment } from '../model/edits.ts'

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
export function getMoment({ player, state }: Run): Moment {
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
    shows: run.state.getState().frame?.servers.every(({ entries }) => entries.length === 0)
      ? []
      : ['ring', 'logs'],
  }
}

/** Under load, a run has thousands of episodes. */
const MAX_KEY_MOMENTS = 40

/**
 * Saves a lesson about the simulator's run, and opens it in the editor. It has the steps that explain the scenario or,
 * if there are none, one for each episode, partition and crash so far.
 */
export async function makeLessonFromRun(run: Run): Promise<void> {
  const { scenario } = run.state.getState()
  const scene = toScene(scenario)
  const explained = toLesson(scenario)
  const steps =
    explained.steps.length > 0
      ? explained.steps.map((step) => ({ ...step, scene }))
      : await captureKeyMoments(run, scene)
  const lesson: Lesson = {
    ...BLANK_LESSON,
    title: scenario.name === FRESH_SCENARIO.name ? '' : explained.title,
    steps: steps.map((step, i) => ({ ...step, id: `step-${i + 1}` })),
  }
  closeDialog()
  navigate(lessonEditorUrlFragment(addLesson(formatLesson(lesson))))
}

/** The titles of the interventions that get a step, because the episodes after them would make no sense without it. */
function formatFaultTitle(act: Intervention): string | null {
  if (act.kind === 'Partition') return t('The network splits')
  if (act.kind === 'Heal') return t('The network heals')
  if (act.kind === 'Crash') return t('{server} crashes', { server: formatNodeName(act.server) })
  return act.kind === 'Restart' ? t('{server} restarts', { server: formatNodeName(act.server) }) : null
}

/** Lists the ends of a run's episodes and its faults, as far as it has been simulated, in order. */
function listKeyMoments(run: Run, { script }: Scenario) {
  const ends = listEpisodes(run).map((episode) => {
    const position: Position = { kind: 'events', eventCount: episode.end.event + 1 }
    return { at: episode.end.at, order: episode.end.event, title: formatEpisodeTitle(episode), position }
  })
  const faults = script.flatMap(({ at, act }, i) => {
    const title = formatFaultTitle(act)
    const isLastOfSeveral = !script.some(
      (other, j) => j > i && other.at === at && formatFaultTitle(other.act) !== null,
    )
    const position: Position = { kind: 'time', at, skip: null }
    return title !== null && isLastOfSeveral && at <= run.records.knownTo
      ? [{ at, order: Infinity, title, position }]
      : []
  })
  return [...ends, ...faults].sort((a, b) => a.at - b.at || a.order - b.order)
}

async function captureKeyMoments(run: Run, scene: Scenario): Promise<LessonStep[]> {
  const all = listKeyMoments(run, scene)
  if (all.length > MAX_KEY_MOMENTS)
    showToast(
      t('The lesson has the first {limit} of this run’s {count} episodes.', {
        limit: MAX_KEY_MOMENTS,
        count: all.length,
      }),
    )
  await loadCaptionSentences()
  if (all.length === 0) return [captureMoment(run, scene)]
  // The user's own run stays where it is.
  const replay = new Run(scene)
  pausePlayback(replay)
  // The caption follows the run from here on.
  getCaptionStore(replay)
  replay.start()
  try {
    const steps: LessonStep[] = []
    for (const { position, title } of all.slice(0, MAX_KEY_MOMENTS)) {
      await replay.player.seek(position)
      steps.push({ ...captureMoment(replay, scene), title })
    }
    return steps
  } finally {
    replay.close()
  }
}

/** Returns the title of a slide about an episode. */
function formatEpisodeTitle(episode: Episode): string {
  switch (episode.kind) {
    case 'election': {
      const { winner, term } = episode
      return winner === null
        ? t('Term {term} has no leader yet', { term })
        : t('{server} wins the election for term {term}', { server: formatNodeName(winner), term })
    }
    case 'command':
      return t('A client sends {command}', { command: formatEpisodeLabel(episode, 0) })
    case 'membership':
      return t('A membership change')
    case 'repair':
      return t('Log repair on {servers}', { servers: formatNodeList(episode.followers) })
    case 'snapshot':
      return t('A snapshot for {servers}', { servers: formatNodeList(episode.followers) })
  }
}
