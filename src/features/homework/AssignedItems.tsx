import { type ComponentProps, useCallback, useMemo } from 'react'
import { generatePracticeQuestion, type PracticeKind } from '#analysis/practice/practice.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/question-text.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonToTourPart } from '#services/lessons/lesson-parts.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import { assignmentUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { clampStepNumber, describeMissingStep } from '#services/sharing/link-notices.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { useNotice } from '#ui/hooks/use-notice.ts'
import { PracticeQuestionView } from '#ui/practice/PracticeQuestionView.tsx'
import { ChallengePage } from '#ui/tour/ChallengePage.tsx'
import { TourPage } from '#ui/tour/TourPage.tsx'
import type { Assignment } from './data/assignment.ts'
import type { Submission } from './data/result-file.ts'
import { getAssignmentVariant, type PracticeSlot } from './data/variant.ts'

interface Props {
  readonly assignment: Assignment
  readonly route: RouteOfKind<'assignment'>
  readonly submission: Submission
  readonly onAnswer: (questionId: string, answer: readonly number[]) => void
}

const BACK_LABEL = t('Back to the assignment')

/** Plays a lesson with the student's own answers and order of options. */
export function AssignedLesson({
  assignment,
  route,
  submission,
  onAnswer,
  lesson,
}: Props & { lesson: Lesson }) {
  const { source, stepNumber } = route
  const parts = useMemo(() => [lessonToTourPart(lesson)], [lesson])
  const onStepChange = useCallback(
    (step: number) => replaceUrlFragment(assignmentUrlFragment(source, lesson.id, step)),
    [source, lesson],
  )
  const overview = assignmentUrlFragment(source)
  return (
    <TourPage
      parts={parts}
      initialStep={stepNumber}
      onStepChange={onStepChange}
      home={{ label: BACK_LABEL, fragment: overview }}
      endAction={{ label: BACK_LABEL, onSelect: () => navigate(overview) }}
      answers={submission.answers}
      onAnswer={onAnswer}
      shuffleSeed={getAssignmentVariant(assignment, submission.student).shuffleSeed}
    />
  )
}

/** Plays a challenge without its solution. Each time the student solves it, `onSolved` receives their script. */
export function AssignedChallenge({
  route,
  ...props
}: Pick<Props, 'route'> &
  Pick<ComponentProps<typeof ChallengePage>, 'challenge' | 'attemptName' | 'onSolved'>) {
  const overview = assignmentUrlFragment(route.source)
  return (
    <ChallengePage
      {...props}
      hidesSolution
      home={{ label: BACK_LABEL, fragment: overview }}
      endAction={{ label: BACK_LABEL, onSelect: () => navigate(overview) }}
    />
  )
}

/** Shows one of the student's practice questions of a kind. The route's step number selects it. */
export function AssignedPractice({
  assignment,
  route,
  submission,
  onAnswer,
  kind,
}: Props & { kind: PracticeKind }) {
  const slots = getAssignmentVariant(assignment, submission.student).practice.filter(
    (slot) => slot.kind === kind,
  )
  const number = clampStepNumber(route.stepNumber, slots.length)
  useNotice(describeMissingStep(route.stepNumber, slots.length))
  const { id, seed } = slots[number - 1] as PracticeSlot
  const question = useMemo(() => generatePracticeQuestion(kind, seed), [kind, seed])
  const answer = submission.answers[id] ?? null
  const goTo = (step: number) => navigate(assignmentUrlFragment(route.source, kind, step))
  const forward = answer === null ? 'plain' : 'primary'
  return (
    <CourseLayout title={assignment.title}>
      <p className="learn-about">
        {t('{topic} · Question {number} of {total}', {
          topic: PRACTICE_KIND_LABELS[kind],
          number,
          total: slots.length,
        })}
      </p>
      <PracticeQuestionView
        key={id}
        question={question}
        answer={answer}
        onSubmit={(submitted) => onAnswer(id, submitted)}
      />
      <div className="homework homework-actions">
        {number > 1 && <Button onClick={() => goTo(number - 1)}>{t('Previous question')}</Button>}
        {number < slots.length && (
          <Button variant={forward} onClick={() => goTo(number + 1)}>
            {t('Next question')}
          </Button>
        )}
        <Button
          variant={number === slots.length ? forward : 'quiet'}
          onClick={() => navigate(assignmentUrlFragment(route.source))}
        >
          {BACK_LABEL}
        </Button>
      </div>
    </CourseLayout>
  )
}
