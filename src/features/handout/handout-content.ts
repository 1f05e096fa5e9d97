import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { Run } from '#engine/client/run/run.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { formatLectureTitle } from '#services/lectures/lectures.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { parseRoute } from '#services/routing/routes.ts'
import { getQrCodeTargetForRun } from '#services/sharing/qr-target.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import { getTourStepPosition, type TourPartWithScenarios } from '#services/tour/tour.ts'

/** The tour from which a handout is built. */
interface HandoutSource {
  /** The title and description of a lecture. Other tours have one part, whose title is used instead. */
  readonly lecture?: { readonly title: string; readonly about: string }
  readonly parts: readonly TourPartWithScenarios[]
  /** URL fragment that opens the tour in the app. */
  readonly fragment: string
  /** How the tour may differ from what the link's author saw. */
  readonly notice?: string
}

/**
 * Loads the tour that a URL fragment refers to, for printing. Resolves to an error message on failure.
 * For the plain simulator page, uses the tour of the open scenario.
 */
export async function loadTourForHandout(fragment: string, mainRun: Run): Promise<HandoutSource | string> {
  const route = parseRoute(fragment)
  if (route.kind === 'cluster' && route.link === null) return loadFromMainRun(mainRun)
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  const parts = content.kind === 'scenario' ? toTourParts(content.scenario) : content.parts
  if (typeof parts === 'string') return parts
  if (parts.length === 0) return t('There is nothing in this lecture yet.')
  const { notice } = content
  if (content.kind !== 'lecture') return { parts, fragment, notice }
  return {
    parts,
    fragment,
    notice,
    lecture: { title: formatLectureTitle(content.lecture), about: content.lecture.about },
  }
}

async function loadFromMainRun(mainRun: Run): Promise<HandoutSource | string> {
  // After a reload, the scenario may still be loading.
  await new Promise((resolve) => mainRun.withSettledFrame(resolve))
  const parts = toTourParts(mainRun.state.getState().scenario)
  return typeof parts === 'string' ? parts : { parts, fragment: (await getQrCodeTargetForRun(mainRun)).to }
}

const toTourParts = (scenario: Scenario): readonly TourPartWithScenarios[] | string =>
  scenario.stops.length === 0
    ? t('This scenario has no tour steps. Add some before you print it.')
    : [{ title: formatScenarioTitle(scenario.name), notes: '', fragment: null, scenes: [scenario] }]

/** A tour step with the simulation results needed to print it. */
export interface HandoutStep {
  readonly step: TourStep
  /** The lesson that the step belongs to, if any. It determines the order of a question's options. */
  readonly lesson: Lesson | undefined
  /**
   * A read-only `Run` that always shows the state at this step, so that the normal cluster components can
   * draw it.
   */
  readonly frozenRun: Run
  readonly hasLogs: boolean
  /** Each server's predicted election result if the step asks who can win, otherwise `null`. */
  readonly electionForecasts: readonly ElectionForecast[] | null
  /** A read-only run showing the outcome of the step's "what if" question, or `null` if it has none. */
  readonly whatIfRun: Run | null
}

/** Simulates a scenario and captures its state at each tour step. Rejects if the simulation fails. */
export async function captureHandoutSteps(
  scenario: Scenario,
  lesson?: Lesson,
): Promise<readonly HandoutStep[]> {
  // As in present mode, show the logs unless the tour chooses its views. Lessons, whose scenarios are
  // unnamed, always choose.
  const choosesViews = scenario.name === '' || scenario.stops.some(({ shows }) => shows.length > 0)
  const run = new Run(scenario)
  run.player.setLogWindow(LOG_WINDOW)
  run.start()
  try {
    const steps: HandoutStep[] = []
    for (const step of scenario.stops) {
      await run.player.seek(getTourStepPosition(step))
      const { question } = step
      const request =
        question?.kind === 'winners' ? { kind: question.kind, position: getTourStepPosition(step) } : null
      const response = request && (await run.request(request))
      const frozenRun = await freezeRun(run, scenario, step)
      const whatIfRun = question?.kind === 'what if' ? await simulateWhatIf(run, scenario, question) : null
      const hasLogs = !choosesViews || step.shows.includes('logs')
      steps.push({
        step,
        lesson,
        frozenRun,
        hasLogs,
        electionForecasts: response?.electionForecasts ?? null,
        whatIfRun,
      })
    }
    return steps
  } finally {
    run.close()
  }
}

const LOG_WINDOW = { first: 'head', columns: 64 } as const

async function simulateWhatIf(run: Run, scenario: Scenario, question: WhatIfQuestion): Promise<Run> {
  run.keepsLaterInterventions = true
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until, skip: null })
  const frozenRun = await freezeRun(run, scenario, null)
  await run.open(scenario)
  return frozenRun
}

type WhatIfQuestion = Extract<NonNullable<TourStep['question']>, { readonly kind: 'what if' }>

/** Copies the displayed frame, and the records from which its scenes are built, into a run without a worker. */
async function freezeRun(run: Run, scenario: Scenario, step: TourStep | null): Promise<Run> {
  const { state, player, records } = run
  const shown = state.getState().frame
  // A seek resolves before all records have arrived.
  const frame = shown && (await run.frameAt(player.currentPosition(shown), LOG_WINDOW))
  if (frame === null) throw new Error('the simulation has failed')
  const frozenRun = new Run({ ...scenario, stops: step === null ? [] : [step] }, { isRecorded: true })
  const { facts, messages, statusChanges } = records
  frozenRun.records.applyDelta({ ...frame.recordDelta, from: 0, changed: [], facts, messages, statusChanges })
  frozenRun.state.setState({ frame, playing: false })
  frozenRun.player.now = player.now
  return frozenRun
}
