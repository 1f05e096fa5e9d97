import { Play, RotateCcw } from 'lucide-react'
import { type ComponentType, useMemo } from 'react'
import { findMistake } from '#analysis/decisions/decision.ts'
import { buildDemonstrationTour } from '#content/algorithm/demonstrations/demonstration-tour.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { buildPlainHarmTour } from '#content/decisions/plain-harm-tour.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { UNSAFE_RAFT_VARIANTS, type UnsafeRaftVariant } from '#core/scenario/settings/unsafe-variants.ts'
import type { DecisionQuestion } from '#core/scenario/tour-step.ts'
import { retryTourQuestion } from '#services/tour/questions.ts'
import { getOmittedDetails, isPredictionStep } from '#services/tour/step-details.ts'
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
 * Explains a server's decision with the rule that the core applied, ahead of the author's reply. After a mistake, it
 * offers another try, and a run in which that mistake does harm if one is known.
 */
export function DecisionFeedback({ question, Feedback }: Props) {
  const run = useRun()
  const decision = useDecision()
  const chosen = useTour((tour) => tour.chosenAnswers[0])
  const isGradedRetry = useTour((tour) => tour.isRetry && !isPredictionStep(tour))
  if (decision === null) return <Feedback question={question} />
  const reply = joinSentences(explainDecision(decision), question.reply)
  return (
    <>
      <Feedback question={{ ...question, right: decision.answer, reply }} />
      {isGradedRetry && (
        <p className="question-hint">{t(/* id: firstAnswerCounts */ 'Only your first answer is scored.')}</p>
      )}
      {chosen !== undefined && chosen !== decision.answer && (
        <div className="question-follow-ups" ref={scrollIntoView}>
          <Button onClick={() => void retryTourQuestion(run)}>
            <RotateCcw aria-hidden="true" /> {t('Try again')}
          </Button>
          <HarmButton onSelect={(scenario) => startTourDetour(run, scenario)} />
        </div>
      )}
    </>
  )
}

/** Offers a run in which the user's wrong decision does harm. Renders nothing if none is known. */
export function HarmButton({ onSelect }: { readonly onSelect: (tour: Scenario) => void }) {
  const decision = useDecision()
  const chosen = useTour((tour) => (tour.isAnswerRevealed ? tour.chosenAnswers[0] : undefined))
  const scene = useTour(({ entries, index, scenes }) => scenes[entries[index]?.scene ?? 0])
  const isPlain = useTour(getOmittedDetails).includes('names')
  const harmTour = useMemo(() => {
    if (decision === null || chosen === undefined || scene === undefined) return null
    const mistake = findMistake(decision, chosen)
    const variant = UNSAFE_RAFT_VARIANTS.find(({ key }) => key === mistake)
    if (variant === undefined) return null
    return isPlain ? buildPlainHarmTour(scene, decision, variant) : buildHarmTour(variant)
  }, [decision, chosen, scene, isPlain])
  if (harmTour === null) return null
  return (
    <Button onClick={() => onSelect(harmTour)}>
      <Play aria-hidden="true" /> {t('Watch this mistake do harm')}
    </Button>
  )
}

const scrollIntoView = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' })

function buildHarmTour(variant: UnsafeRaftVariant): Scenario {
  const scenario = buildDemonstrationTour(variant)
  return { ...scenario, stops: scenario.stops.map((step) => ({ ...step, shows: ['logs'] })) }
}
