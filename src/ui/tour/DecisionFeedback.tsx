import { Play } from 'lucide-react'
import type { ComponentType } from 'react'
import { findMistake } from '#analysis/decisions/decision.ts'
import { buildDemonstrationTour } from '#content/algorithm/demonstrations/demonstration-tour.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { UNSAFE_RAFT_VARIANTS, type UnsafeRaftVariant } from '#core/scenario/settings/unsafe-variants.ts'
import type { DecisionQuestion } from '#core/scenario/tour-step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { startTourDetour } from '#services/tour/tour.ts'
import { useDecision } from '../cluster/decision/use-decision.ts'
import { Button } from '../components/Button.tsx'
import { useRun } from '../hooks/run-context.ts'
import { useTour } from '../hooks/use-tour.ts'

interface Props {
  readonly question: DecisionQuestion
  /** Shows the verdict and a question's reply. */
  readonly Feedback: ComponentType<{ question: DecisionQuestion }>
}

/**
 * Explains a server's decision with the rule that the core applied, ahead of the author's reply. After a known mistake,
 * it offers a run in which that mistake does harm.
 */
export function DecisionFeedback({ question, Feedback }: Props) {
  const run = useRun()
  const decision = useDecision()
  const chosen = useTour((tour) => tour.chosenAnswers[0])
  if (decision === null) return <Feedback question={question} />
  const mistake = chosen === undefined ? null : findMistake(decision, chosen)
  const variant = UNSAFE_RAFT_VARIANTS.find(({ key }) => key === mistake)
  const reply = joinSentences(explainDecision(decision), question.reply)
  return (
    <>
      <Feedback question={{ ...question, right: decision.answer, reply }} />
      {variant !== undefined && (
        <Button ref={scrollIntoView} className="question-detour" onClick={() => showHarm(run, variant)}>
          <Play aria-hidden="true" /> {t('Watch this mistake do harm')}
        </Button>
      )}
    </>
  )
}

const scrollIntoView = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' })

function showHarm(run: Run, variant: UnsafeRaftVariant): void {
  const scenario = buildDemonstrationTour(variant)
  startTourDetour(run, { ...scenario, stops: scenario.stops.map((step) => ({ ...step, shows: ['logs'] })) })
}
