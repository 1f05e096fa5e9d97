import { Check } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { getCompletionId } from '#services/lessons/grading.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { currentRoute, navigate } from '#services/routing/navigation.ts'
import { assignmentUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { isSandboxed, SANDBOX_WARNING } from '#services/storage/sandbox.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { lazyPage } from '#ui/components/lazy/lazy-component.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { type Assignment, PROGRAM_ITEM_ID } from '../data/assignment.ts'
import { gradeSubmission, type ItemGrade, tallyMarks } from '../data/grading.ts'
import type { Submission } from '../data/result-file.ts'
import type { Student } from '../data/student.ts'
import { UpdateNotice } from '../sharing/UpdateNotice.tsx'
import { saveHomeworkAnswer } from '../state/homework-answer.ts'
import {
  getAnswerKey,
  getProgramId,
  loadReadingProgress,
  loadSubmission,
  saveCheckedProgram,
  saveFirstAnswer,
} from '../state/storage.ts'
import { isWorkSaved, loadCurrentStudent, removeWork, saveCurrentStudent } from '../state/students.ts'
import { AssignedChallenge, AssignedLessonPage, AssignedPractice } from './AssignedItems.tsx'
import { downloadResultFile } from './download-result.ts'
import { LoadResultButton } from './LoadResultButton.tsx'
import { StudentForm } from './StudentForm.tsx'
import { StudentIdentity } from './StudentIdentity.tsx'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'
import { trackWork } from '#engine/client/pending-work.ts'
import { offerFile } from '#services/backup/offer-backup.ts'
import { useIsAtRisk } from '#ui/components/hooks/use-needs-file.ts'

const AssignedProgram = lazyPage(() =>
  import('./AssignedProgram.tsx').then((module) => module.AssignedProgram),
)

interface Props {
  readonly assignment: Assignment
  readonly route: RouteOfKind<'assignment'>
}

/** Asks who the student is, then shows the assignment's overview or the item that the route names. */
export function StudentAssignment(props: Props) {
  const { assignment } = props
  const [student, setStudent] = useState(() => loadCurrentStudent(assignment))
  const switchTo = (next: Student | null) => {
    saveCurrentStudent(assignment, next)
    setStudent(next)
  }
  if (student !== null)
    return <StudentWork key={JSON.stringify(student)} {...props} student={student} onSwitch={switchTo} />
  return (
    <PageLayout title={assignment.title}>
      <Notices assignment={assignment} />
      <StudentForm assignment={assignment} onSubmit={switchTo} />
    </PageLayout>
  )
}

const Notices = ({ assignment }: { assignment: Assignment }) => (
  <>
    <UpdateNotice assignment={assignment} />
    {isSandboxed() && (
      <p className="notice homework-notice" role="note">
        {SANDBOX_WARNING}
      </p>
    )}
    <p className="page-about">
      {t(
        /* id: homeworkNotice */ 'This is homework, not a secure exam. Only your first answer to each question counts, and revealing the answer earns no points. Nothing is uploaded: save a result file, and hand it in.',
      )}
    </p>
  </>
)

/**
 * Shows the item that the route names, or else the overview. Every change is written to storage and then read back.
 * @param props.onSwitch Changes who is working. `null` returns to the form.
 */
function StudentWork({
  assignment,
  route,
  student,
  onSwitch,
}: Props & { student: Student; onSwitch: (student: Student | null) => void }) {
  const [submission, setSubmission] = useState(() => loadSubmission(assignment, student))
  useEffect(() => {
    // The same student may be working in another tab, whose changes arrive as `storage` events.
    const reload = () => setSubmission(loadSubmission(assignment, student))
    addEventListener('storage', reload)
    return () => removeEventListener('storage', reload)
  }, [assignment, student])
  useEffect(() => () => offerResultFileOnLeaving(assignment, student), [assignment, student])
  const onAnswer = (id: string, answer: readonly number[]) => {
    saveFirstAnswer(assignment, student, id, answer)
    setSubmission(loadSubmission(assignment, student))
  }
  const onLoad = (fileStudent: Student) => {
    setSubmission(loadSubmission(assignment, fileStudent))
    onSwitch(fileStudent)
  }
  const itemProps = { assignment, route, submission, onAnswer }
  const lesson = assignment.lessons.find(({ id }) => id === route.item)
  if (lesson !== undefined) return <AssignedLessonPage {...itemProps} lesson={lesson} />
  const challenge = assignment.challenges.find(({ id }) => id === route.item)
  if (challenge !== undefined) {
    const answerKey = getAnswerKey(assignment, student, challenge.id)
    const onSolved = (script: readonly ScriptItem[]) => {
      markCourseItemDone(challenge.id)
      saveHomeworkAnswer(answerKey, script)
      setSubmission(loadSubmission(assignment, student))
    }
    return (
      <AssignedChallenge
        key={challenge.id}
        route={route}
        challenge={challenge}
        attemptName={answerKey}
        onSolved={onSolved}
      />
    )
  }
  if (route.item === PROGRAM_ITEM_ID && assignment.lastStage > 0) {
    const id = getProgramId(assignment, student)
    return (
      <AssignedProgram
        id={id}
        lastStage={assignment.lastStage}
        overview={assignmentUrlFragment(route.source)}
        program={submission.program}
        onChecked={(source, { verdict }) => {
          saveCheckedProgram(id, source, verdict)
          setSubmission(loadSubmission(assignment, student))
        }}
      />
    )
  }
  const practice = assignment.practice.find(({ kind }) => kind === route.item)
  if (practice !== undefined) return <AssignedPractice {...itemProps} kind={practice.kind} />
  return (
    <Overview
      assignment={assignment}
      route={route}
      submission={submission}
      onLoad={onLoad}
      onSwitch={onSwitch}
    />
  )
}

const hasAnswers = ({ answers, scripts, program }: Submission): boolean =>
  program !== undefined || Object.keys({ ...answers, ...scripts }).length > 0

function offerResultFileOnLeaving(assignment: Assignment, student: Student): void {
  const submission = loadSubmission(assignment, student)
  if (currentRoute().kind === 'assignment' || !hasAnswers(submission) || isWorkSaved(assignment, submission))
    return
  const run = () => downloadResultFile(assignment, submission, gradeSubmission(assignment, submission).score)
  void trackWork(offerFile([assignment.id], { label: t('Save result file'), run }))
}

const ITEM_KIND_LABELS = {
  lesson: t('Lesson'),
  practice: t('Exercise'),
  challenge: t('Exercise'),
  program: t('Programming'),
}

function Overview({
  assignment,
  route,
  submission,
  onLoad,
  onSwitch,
}: Props & {
  submission: Submission
  onLoad: (student: Student) => void
  onSwitch: (student: Student | null) => void
}) {
  const grade = useMemo(() => gradeSubmission(assignment, submission), [assignment, submission])
  const { student } = submission
  // Saving changes only storage, so this state has the page render again.
  const [savedSubmission, setSavedSubmission] = useState<Submission | null>(null)
  const isSaved = savedSubmission === submission || isWorkSaved(assignment, submission)
  const isAtRisk = useIsAtRisk(!isSaved && hasAnswers(submission))
  const save = () => {
    downloadResultFile(assignment, submission, grade.score)
    setSavedSubmission(submission)
  }
  const remove = () => {
    const restore = removeWork(assignment, student)
    onSwitch(null)
    const undo = () => {
      restore()
      onSwitch(student)
    }
    showToast(t('Your work is removed from this browser. Your result file has it.'), 'plain', {
      label: t('Undo'),
      run: undo,
    })
  }
  const open = (item: ItemGrade) =>
    navigate(assignmentUrlFragment(route.source, item.id, getStartNumber(assignment, submission, item)))
  return (
    <PageLayout title={assignment.title}>
      <Notices assignment={assignment} />
      <div className="homework homework-narrow">
        <section className="card homework-panel" aria-label={t('Your progress')}>
          <StudentIdentity assignment={assignment} student={student} onChange={onSwitch} />
          <label className="homework-field">
            {t('Completed: {answered} of {total} · Score: {score} of {total}', {
              answered: grade.answered,
              score: grade.score,
              total: grade.total,
            })}
            <progress value={grade.answered} max={grade.total} />
          </label>
          <div className="button-row">
            <Button variant={grade.answered === grade.total ? 'primary' : 'plain'} singleClick onClick={save}>
              {t('Save result file')}
            </Button>
            <LoadResultButton assignment={assignment} student={student} onLoad={onLoad} />
            <Button variant="quiet" onClick={() => onSwitch(null)}>
              {t('Switch student')}
            </Button>
            {isSaved && (
              <Button variant="quiet" singleClick onClick={remove}>
                {t('Remove my work from this browser')}
              </Button>
            )}
          </div>
          {isAtRisk && (
            <p className="notice">
              {t(
                /* id: answersAtRisk */ 'Your latest answers are saved only in this browser, which may delete them.',
              )}
            </p>
          )}
        </section>
        <ol className="homework-items">
          {grade.items.map((item) => (
            <li key={item.id}>
              <button type="button" className="card" onClick={() => open(item)}>
                <span>{ITEM_KIND_LABELS[item.kind]}</span>
                <b>{item.title}</b>
                <span>
                  {item.total > 0 && item.answered === item.total && <Check aria-hidden="true" />}{' '}
                  {describeProgress(item)}
                </span>
              </button>
            </li>
          ))}
        </ol>
        {submission.program?.draft !== undefined && (
          <p className="notice homework-notice" role="note">
            {t(
              /* id: draftNotGraded */ 'Your latest changes have not passed stage {stage}, so an earlier version of your code will be graded. The result file holds both. To make the changes count, run them and pass that stage.',
              { stage: submission.program.passedStage },
            )}
          </p>
        )}
        {assignment.lastStage > 0 && (
          <small>
            {t(
              'Run your code as often as you like. The version that passed the most stages is graded. To reuse code from another assignment or name, save it to a file there and open it here, with the menu beside Run.',
            )}
          </small>
        )}
      </div>
    </PageLayout>
  )
}

/** Returns the 1-based page at which a student continues an item. One that is done opens at its start. */
function getStartNumber(assignment: Assignment, { student, answers }: Submission, item: ItemGrade): number {
  const lesson = assignment.lessons.find(({ id }) => id === item.id)
  if (lesson !== undefined) {
    const isDone = answers[getCompletionId(lesson.id)] !== undefined && item.answered === item.total
    const { furthest } = loadReadingProgress(assignment, student, lesson.id)
    return isDone ? 1 : Math.min(furthest + 1, lesson.steps.length)
  }
  const unansweredIndex = item.marks.findIndex(({ isAnswered }) => !isAnswered)
  return item.kind !== 'practice' || unansweredIndex === -1 ? 1 : unansweredIndex + 1
}

function describeProgress({ kind, id, marks, score, total }: ItemGrade): string {
  if (kind === 'program') return t('Stages passed: {score} of {total}', { score, total })
  if (kind === 'challenge')
    return score === 1 ? t('Solved') : t('Not solved yet. You can try as often as you like.')
  if (total === 0) return t('Ungraded')
  // The point for finishing a lesson is reported apart from its questions.
  const completion = marks.find((mark) => mark.id === getCompletionId(id))
  const questions = tallyMarks(marks.filter((mark) => mark !== completion))
  return [
    questions.total > 0 && t('Answered: {answered} of {total} · Correct: {score}', { ...questions }),
    completion && (completion.isCorrect ? t('Finished: 1 point') : t('Finishing it is worth 1 point')),
  ]
    .filter(Boolean)
    .join(' · ')
}
