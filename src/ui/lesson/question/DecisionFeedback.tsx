import { Play, RotateCcw } from 'lucide-react'
import { useMemo } from 'react'
import { findBug } from '#analysis/decisions/decision.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { buildWrongAnswerScenario } from '#content/decisions/wrong-answer-scenario.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { DecisionQuestion } from '#core/scenario/step.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { getOmittedDetails, isPredictionStep } from '#services/lesson-player/current-step.ts'
import { startDetour } from '#services/lesson-player/detour.ts'
import { retryQuestion } from '#services/lesson-player/questions.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { useDecision } from '../../pictures/decision/use-decision.ts'
import { Feedback, revealReply } from './Feedback.tsx'
import './step-content.css'

/**
 * Explains the server's real decision with the Raft rule that it applied, followed by the author's explanation
 * (`reply`). After a mistake, it offers another try and, if one is known, a run in which the matching bug does harm.
 */
export function DecisionFeedback({ question }: { readonly question: DecisionQuestion }) {
  const run = useRun()
  const decision = useDecision()
  const chosen = useLessonState((state) => state.chosenAnswers[0])
  // After a retry, say that only the first answer is scored. A prediction is not scored at all.
  const showsScoreNotice = useLessonState((state) => state.isRetry && !isPredictionStep(state))
  if (decision === null) return <Feedback question={question} />
  const explanation = joinSentences(explainDecision(decision), question.reply)
  // The right answer is whatever the real server decided.
  const answeredQuestion = { ...question, right: decision.rightAnswer, reply: explanation }
  return (
    <>
      <Feedback question={answeredQuestion} />
      {showsScoreNotice && (
        <p className="question-hint">{t(/* id: firstAnswerCounts */ 'Only your first answer is scored.')}</p>
      )}
      {chosen !== undefined && chosen !== decision.rightAnswer && (
        <div className="button-row question-follow-ups" ref={revealReply}>
          <Button onClick={() => void retryQuestion(run)}>
            <RotateCcw aria-hidden="true" /> {t('Try again')}
          </Button>
          <HarmButton onSelect={(lesson) => startDetour(run, lesson)} />
        </div>
      )}
    </>
  )
}

/**
 * Offers a detour to a run in which the deliberate bug that matches the user's wrong decision does harm. Renders
 * nothing if none is known.
 */
export function HarmButton({ onSelect }: { readonly onSelect: (lesson: Lesson) => void }) {
  const decision = useDecision()
  const chosen = useLessonState((state) => (state.isAnswerRevealed ? state.chosenAnswers[0] : undefined))
  const scene = useCurrentStep()?.scene
  // A step that still hides the names of Figure 2's variables is for beginners. Show them the harm in the step's own
  // scene, instead of in the bug's standard demonstration.
  const hidesVariableNames = useLessonState(getOmittedDetails).includes('names')
  const loadHarm = useMemo(() => {
    if (decision === null || chosen === undefined || !scene) return null
    const bugId = findBug(decision, chosen)
    const bug = BUGS.find(({ key }) => key === bugId)
    if (bug === undefined) return null
    if (!hidesVariableNames)
      return async () => (await import('#content/lessons/explain-demonstration.ts')).explainDemonstration(bug)
    const scenario = buildWrongAnswerScenario(scene, decision, bug)
    return scenario && (async () => toLesson(scenario))
  }, [decision, chosen, scene, hidesVariableNames])
  if (loadHarm === null) return null
  return (
    <Button onClick={() => void trackWork(loadHarm().then(onSelect, notifyChunkLoadError))}>
      <Play aria-hidden="true" /> {t('See it fail')}
    </Button>
  )
}
