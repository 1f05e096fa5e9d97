import { Play } from 'lucide-react'
import type { ComponentType } from 'react'
import { findMistake } from '#analysis/decisions/decision.ts'
import { buildDemonstrationTour } from '#content/algorithm/demonstrations/demonstration-tour.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { UNSAFE_RAFT_VARIANTS, type UnsafeRaftVariant } from '#core/scenario/settings/unsafe-variants.ts'
import type { DecisionQuestion } from '#core/scenario/tour-step.ts'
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
  if (decision === null) return <Feedback question={question} />
  const reply = joinSentences(explainDecision(decision), question.reply)
  return (
    <>
      <Feedback question={{ ...question, right: decision.answer, reply }} />
      <HarmButton onSelect={(scenario) => startTourDetour(run, scenario)} />
    </>
  )
}

/** Offers a run in which the user's wrong decision does harm. Renders nothing if none is known. */
export function HarmButton({ onSelect }: { readonly onSelect: (tour: Scenario) => void }) {
  const decision = useDecision()
  const chosen = useTour((tour) => (tour.isAnswerRevealed ? tour.chosenAnswers[0] : undefined))
  const mistake = decision === null || chosen === undefined ? null : findMistake(decision, chosen)
  const variant = UNSAFE_RAFT_VARIANTS.find(({ key }) => key === mistake)
  if (variant === undefined) return null
  return (
    <Button ref={scrollIntoView} className="question-detour" onClick={() => onSelect(buildHarmTour(variant))}>
      <Play aria-hidden="true" /> {t('Watch this mistake do harm')}
    </Button>
  )
}

const scrollIntoView = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' })

function buildHarmTour(variant: UnsafeRaftVariant): Scenario {
  const scenario = buildDemonstrationTour(variant)
  return { ...scenario, stops: scenario.stops.map((step) => ({ ...step, shows: ['logs'] })) }
}
