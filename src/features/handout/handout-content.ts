import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { hasLink, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { FROZEN_LOG_WINDOW, freezeRun } from '#services/lesson-player/frozen-run.ts'
import { getStepPosition } from '#services/lesson-player/lesson-state.ts'
import { lessonUrlFragment, parseRoute } from '#services/routing/routes.ts'
import { getQrCodeTargetForRun } from '#services/sharing/qr-target.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'

/** The lesson from which a handout is built. */
export interface HandoutSource {
  readonly lesson: Lesson
  /** The URL fragment that opens the lesson in any browser, or `null` if it has none. */
  readonly fragment: string | null
  /** How the lesson may differ from what the link's author saw. */
  readonly notice?: string
}

/**
 * Loads the lesson that a URL fragment refers to, for printing. Resolves to an error message on failure.
 * For the plain simulator page, uses the steps of the open scenario.
 */
export async function loadLessonForHandout(fragment: string, mainRun: Run): Promise<HandoutSource | string> {
  const route = parseRoute(fragment)
  if (route.kind === 'cluster' && route.link === null) {
    // After a reload, the scenario may still be loading.
    await new Promise((resolve) => mainRun.withSettledFrame(resolve))
    return fromScenario(mainRun.state.getState().scenario, (await getQrCodeTargetForRun(mainRun)).to)
  }
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind === 'scenario') return fromScenario(content.scenario, fragment, content.notice)
  const { lesson, notice } = content
  return { lesson, notice, fragment: hasLink(lesson) ? lessonUrlFragment(lesson.id) : null }
}

const fromScenario = (scenario: Scenario, fragment: string | null, notice = ''): HandoutSource | string =>
  scenario.steps.length === 0
    ? t('This scenario has no steps to print. Make a lesson from it first.')
    : { lesson: toLesson(scenario), fragment, notice }

/** A step with the simulation results needed to print it. */
export interface HandoutStep {
  readonly step: LessonStep
  /** It determines the order of a question's options. */
  readonly lesson: Lesson
  /** A read-only run that shows the state at this step, or `null` if the step has no cluster. */
  readonly frozenRun: Run | null
  /** Each server's predicted election result if the step asks who can win, otherwise `null`. */
  readonly electionForecasts: readonly ElectionForecast[] | null
  /** A read-only run showing the outcome of the step's "what if" question, or `null` if it has none. */
  readonly whatIfRun: Run | null
}

/** Simulates a lesson and captures its state at each step. Rejects if the simulation fails. */
export async function captureHandoutSteps(lesson: Lesson): Promise<readonly HandoutStep[]> {
  const run = new Run(DEFAULT_SCENARIO)
  run.keepsLaterInterventions = true
  run.player.setLogWindow(FROZEN_LOG_WINDOW)
  run.start()
  try {
    const steps: HandoutStep[] = []
    for (const [index, step] of lesson.steps.entries())
      steps.push(await captureStep(run, lesson, step, index))
    return steps
  } finally {
    run.close()
  }
}

async function captureStep(run: Run, lesson: Lesson, step: LessonStep, index: number): Promise<HandoutStep> {
  const { scene, question } = step
  const blank = { step, lesson, frozenRun: null, electionForecasts: null, whatIfRun: null }
  if (scene === null) return blank
  if (run.state.getState().scenario !== scene) await run.open(scene)
  const position = getStepPosition(step)
  await run.player.seek(position)
  const captured = { ...blank, frozenRun: await freezeRun(run, { lesson, index }) }
  if (question?.kind === 'winners') {
    const response = await run.request({ kind: 'winners', position })
    return { ...captured, electionForecasts: response?.electionForecasts ?? null }
  }
  if (question?.kind !== 'what if') return captured
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until, skip: null })
  return { ...captured, whatIfRun: await freezeRun(run, null) }
}
