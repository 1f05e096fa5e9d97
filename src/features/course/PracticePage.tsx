import { RotateCcw } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { randomSeed } from '#services/persistence/random.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { practiceUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { useNotice } from '#ui/components/hooks/use-notice.ts'
import { PracticeQuestionPage } from '#ui/lesson/exercise/PracticeQuestionPage.tsx'
import { EXERCISES_HOME } from '#ui/lesson/exercise/series.tsx'
import {
  getSessionQuestion,
  isKnownPracticeRoute,
  openPracticeSession,
  savePracticeSession,
  withSubmittedAnswer,
} from './practice-session.ts'

/**
 * An endless series of practice questions, each generated from a topic and a random seed. The URL always has the topic
 * and seed of the question that is shown, and the link to the next question has a new seed.
 */
export function PracticePage({ route }: { route: RouteOfKind<'practice'> }) {
  const [session, setSession] = useState(() => openPracticeSession(route, randomSeed()))
  const [nextSeed] = useState(randomSeed)
  const { topic, seed, answered, correct } = session
  const question = useMemo(() => getSessionQuestion({ topic, seed }), [topic, seed])
  useNotice(
    isKnownPracticeRoute(route) ? '' : t('There is no question at this address, so another one is shown.'),
  )
  useEffect(() => {
    savePracticeSession(session)
    replaceUrlFragment(practiceUrlFragment(session.topic, session.seed))
  }, [session])
  const tally = answered > 0 && (
    <>
      {t('{correct} of {answered} correct', { correct, answered })}
      <Button
        variant="quiet"
        label={t('Reset score')}
        onClick={() => setSession({ ...session, answered: 0, correct: 0 })}
      >
        <RotateCcw aria-hidden="true" />
      </Button>
    </>
  )
  return (
    <PracticeQuestionPage
      series={{ home: EXERCISES_HOME, status: tally, next: practiceUrlFragment(topic, nextSeed) }}
      question={question}
      answer={session.answer}
      onAnswer={(answer) => setSession(withSubmittedAnswer(session, answer))}
    />
  )
}
