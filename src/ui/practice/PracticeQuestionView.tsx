import { Check, Play, X } from 'lucide-react'
import { type ReactNode, useEffect, useId, useRef, useState } from 'react'
import {
  isPracticeAnswerCorrect,
  type PracticeAnswer,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import { describePracticeQuestion, explainPracticeSolution } from '#content/practice/question-text.ts'
import { buildPracticeScenario } from '#content/practice/scenario.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '../components/Button.tsx'
import { PaperSectionLink } from '../components/rich-text.tsx'
import { useOpenScenarioWithAutoplay } from '../tour/use-open-in-simulator.ts'
import { AnswerControls, createDraftAnswer, isDraftComplete } from './AnswerControls.tsx'
import { PracticeLogGrid } from './PracticeLogGrid.tsx'
import './practice.css'

interface Props {
  readonly question: PracticeQuestion
  /** The submitted answer, or `null` while the question is open. */
  readonly answer: PracticeAnswer | null
  readonly onSubmit: (answer: PracticeAnswer) => void
  /** An unsubmitted answer to start from, as reported earlier to `onDraftChange`. */
  readonly initialDraft?: PracticeAnswer | null
  readonly onDraftChange?: (draft: PracticeAnswer) => void
  /** Buttons to show before "Watch it" once the question is answered. */
  readonly actions?: ReactNode
}

/**
 * Shows a practice question and, once it is answered, the verdict, the explanation and a button that opens it
 * in the simulator. The simulator's back button returns to the current URL.
 */
export function PracticeQuestionView(props: Props) {
  // A different question starts with a new draft.
  return <Question key={JSON.stringify(props.question)} {...props} />
}

function Question({ question, answer, onSubmit, initialDraft, onDraftChange, actions }: Props) {
  const [draft, setDraft] = useState(() => initialDraft ?? createDraftAnswer(question))
  const [wasSubmittedHere, setSubmittedHere] = useState(false)
  const titleId = useId()
  const { title, context, fields } = describePracticeQuestion(question)
  const shown = answer ?? draft
  const change = (next: PracticeAnswer) => {
    setDraft(next)
    onDraftChange?.(next)
  }
  const submit = () => {
    setSubmittedHere(true)
    onSubmit(draft)
  }
  return (
    <section className="practice" aria-labelledby={titleId}>
      <div>
        <h2 id={titleId} tabIndex={-1}>
          {title}
        </h2>
        <p>{context}</p>
        {fields.length > 0 && (
          <dl className="practice-fields">
            {fields.map(([name, value]) => (
              <div key={name}>
                <dt translate="no">{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        )}
        <PracticeLogGrid
          question={question}
          extraRows={question.kind === 'append' ? [{ name: t('Your answer'), entries: shown.slice(1) }] : []}
        />
      </div>
      <div className="practice-answer">
        <AnswerControls question={question} draft={shown} onChange={answer === null ? change : null} />
        {answer === null ? (
          <div className="practice-actions">
            <Button
              variant="primary"
              disabledReason={isDraftComplete(draft) ? null : t('Choose an answer first.')}
              onClick={submit}
            >
              {t('Check answer')}
            </Button>
          </div>
        ) : (
          <Verdict question={question} answer={answer} actions={actions} takesFocus={wasSubmittedHere} />
        )}
      </div>
    </section>
  )
}

interface VerdictProps extends Pick<Props, 'question' | 'actions'> {
  readonly answer: PracticeAnswer
  readonly takesFocus: boolean
}

function Verdict({ question, answer, actions, takesFocus }: VerdictProps) {
  const openScenario = useOpenScenarioWithAutoplay()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    if (takesFocus) heading.current?.focus()
  }, [takesFocus])
  const isCorrect = isPracticeAnswerCorrect(question, answer)
  const { outcome, reasons, rule, section } = explainPracticeSolution(question)
  return (
    <div className="practice-verdict" data-correct={isCorrect}>
      <h3 ref={heading} tabIndex={-1}>
        {isCorrect ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
        {isCorrect ? t('Correct') : t('Not quite')}
      </h3>
      <p>
        <b>{outcome}</b>
      </p>
      {reasons.map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
      <div className="practice-actions">
        {actions}
        <Button onClick={() => openScenario(buildPracticeScenario(question, answer))}>
          <Play aria-hidden="true" /> {t('Watch it')}
        </Button>
      </div>
      <p className="practice-rule">
        {rule} <PaperSectionLink rule={section} />
      </p>
    </div>
  )
}
