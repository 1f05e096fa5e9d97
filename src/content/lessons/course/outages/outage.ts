import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { type ScenarioOptions, scriptItemAtMs } from '#core/scenario/script-builders.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import type { Intervention } from '#core/simulation/script.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  type LessonScene,
  type LessonSource,
  type LessonStep,
  type LessonStepAssertions,
  whatIfQuestion,
} from '../../lesson.ts'

/** A lesson modeled on a public incident report. */
export interface Outage extends Lesson {
  readonly sources: readonly LessonSource[]
  readonly scenes: readonly [
    outage: LessonScene,
    whatIf: LessonScene,
    remedied: LessonScene,
    ...epilogue: LessonScene[],
  ]
}

interface OutageDefinition extends Omit<Outage, 'chapter' | 'minutes' | 'scenes'> {
  /** What the sources say happened, and nothing that they do not say. */
  readonly report: string
  /** How the scenario differs from the report. */
  readonly simplifications: string
  readonly cluster: Required<Pick<ScenarioOptions, 'seed' | 'servers' | 'settings' | 'script'>>
  /** A time before the fault, in milliseconds, and the cluster's state then. The first two steps show it. */
  readonly before: readonly [ms: number, claims: LessonStepAssertions]
  /** The steps through the outage. The runs with and without the remedy are compared up to the last one. */
  readonly steps: readonly LessonStep[]
  readonly remedy: Remedy
  /** A last scene, which shows the remedy going wrong. */
  readonly epilogue?: LessonScene
}

interface Remedy {
  /** When the remedy is applied, in milliseconds. */
  readonly atMs: number
  readonly act: Intervention
  /** Explains the remedy, before `question` offers to try it. */
  readonly text: string
  readonly question: string
  /** What the run with the remedy shows. It is both the answer to `question` and the start of the next step. */
  readonly result: string
  /** The remedy's drawbacks, in whole sentences. */
  readonly cost: string
  readonly targets: readonly HighlightTarget[]
  /** The state at the end of the run with the remedy. */
  readonly claims: LessonStepAssertions
}

/**
 * Builds an outage lesson. It tells the report, lists the simplifications and steps through the outage. Then it
 * rewinds to offer the remedy as a what-if, and continues in the run with the remedy.
 */
export function defineOutage(definition: OutageDefinition): Outage {
  const { report, simplifications, cluster, before, steps, remedy, epilogue, ...lesson } = definition
  const [beforeMs, claims] = before
  const end = steps.at(-1)?.step
  const endMs = (end?.at ?? 0) / 1000
  const script = [...cluster.script, scriptItemAtMs(remedy.atMs, remedy.act)].sort((a, b) => a.at - b.at)
  return {
    ...lesson,
    chapter: 'Outages',
    minutes: 4,
    scenes: [
      createLessonScene(
        cluster,
        createLessonStep(beforeMs, report),
        createLessonStep(
          beforeMs + 1,
          joinSentences(t(/* id: outageSimplifications */ '**What we simplified.**'), simplifications),
          {
            claims,
          },
        ),
        ...steps,
      ),
      createLessonScene(
        cluster,
        createLessonStep(remedy.atMs, joinSentences(t('**The remedy.**'), remedy.text), {
          question: whatIfQuestion(remedy.question, remedy.act, endMs, remedy.result),
          claims: { afterWhatIf: remedy.claims },
        }),
      ),
      createLessonScene(
        { ...cluster, script },
        createLessonStep(endMs, joinSentences(remedy.result, t('**The cost.**'), remedy.cost), {
          targets: remedy.targets,
          shows: end?.shows ?? [],
          claims: remedy.claims,
        }),
      ),
      ...(epilogue === undefined ? [] : [epilogue]),
    ],
  }
}
