import { useEffect, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { PRACTICE_KIND_LABELS } from '#content/practice/question-text.ts'
import { t } from '#core/i18n/translate.ts'
import { randomSeed } from '#services/persistence/random.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { practiceUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { usePageTitle } from '#ui/hooks/browser.ts'
import { useNotice } from '#ui/hooks/use-notice.ts'
import { PracticeQuestionView } from '#ui/practice/PracticeQuestionView.tsx'
import { CourseTabs } from './CourseTabs.tsx'
import {
  getSessionQuestion,
  isKnownPracticeRoute,
  openPracticeSession,
  PRACTICE_TOPICS,
  savePracticeSession,
  withQuestion,
  withSavedTally,
  withSubmittedAnswer,
} from './practice-session.ts'
import './practice-page.css'

/** The page of generated practice questions. The URL always names the question that is shown. */
export function PracticePage({ route }: { route: RouteOfKind<'practice'> }) {
  const [session, setSession] = useState(() => openPracticeSession(route, randomSeed()))
  const { topic, seed, draft, isSubmitted, answered, correct } = session
  const question = useMemo(() => getSessionQuestion({ topic, seed }), [topic, seed])
  const container = useRef<HTMLDivElement>(null)
  usePageTitle(t('Practice'))
  useNotice(
    isKnownPracticeRoute(route) ? '' : t('There is no question at this address, so another one is shown.'),
  )
  useEffect(() => {
    savePracticeSession(session)
    replaceUrlFragment(practiceUrlFragment(session.topic, session.seed))
  }, [session])
  const showNext = () => {
    flushSync(() => setSession(withQuestion(withSavedTally(session), topic, randomSeed())))
    container.current?.querySelector('h2')?.focus()
  }
  return (
    <CourseLayout title={t('Practice Raft’s rules')} tabs={<CourseTabs current="exercises" />}>
      <div className="practice-bar">
        <fieldset className="practice-actions" aria-label={t('Topic')}>
          {PRACTICE_TOPICS.map((option) => (
            <Button
              key={option}
              aria-pressed={option === topic}
              onClick={() =>
                option !== topic && setSession(withQuestion(withSavedTally(session), option, randomSeed()))
              }
            >
              {option === 'mix' ? t('All topics') : PRACTICE_KIND_LABELS[option]}
            </Button>
          ))}
        </fieldset>
        <div className="practice-actions">
          <span>{t('{correct} of {answered} correct', { correct, answered })}</span>
          <Button
            variant="quiet"
            disabled={answered === 0}
            onClick={() => setSession({ ...session, answered: 0, correct: 0 })}
          >
            {t('Reset score')}
          </Button>
          <Button variant="quiet" disabled={isSubmitted} onClick={showNext}>
            {t('Skip')}
          </Button>
        </div>
      </div>
      <div ref={container}>
        <PracticeQuestionView
          question={question}
          answer={isSubmitted ? draft : null}
          onSubmit={(answer) => setSession(withSubmittedAnswer(withSavedTally(session), answer))}
          initialDraft={draft}
          onDraftChange={(next) => setSession({ ...withSavedTally(session), draft: next })}
          actions={
            <Button variant="primary" singleClick onClick={showNext}>
              {t('Next question')}
            </Button>
          }
        />
      </div>
    </CourseLayout>
  )
}
