import { memo, type ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { Button } from '#ui/components/Button.tsx'
import type { ClassReport, StudentResult } from '../data/class-report.ts'
import {
  describeIrregularities,
  describeProgramCheck,
  describeUnknownScore,
  formatFileNames,
  listUncountedFiles,
} from '../data/report-text.ts'
import { formatStudent } from '../data/student.ts'
import '../styles/homework.css'

const MAX_MISSED_QUESTIONS = 10

interface Props {
  readonly report: ClassReport
  /** Returns what the Teach page calls a link, or `null` if it has no number. */
  readonly nameLink: (link: StudentResult['link']) => string | null
  /** Called when the teacher says whether the files with a name but no ID are from one student. */
  readonly onRegroup: (name: string, isOneStudent: boolean) => void
}

/** Shows a class's scores and code, the files that do not count, and the most-missed questions. */
export const ClassReportView = memo(function ClassReportView({ report, nameLink, onRegroup }: Props) {
  const uncounted = listUncountedFiles(report)
  const itemTitles = report.students[0]?.grade.items.map(({ title }) => title) ?? []
  const links = new Set(report.students.map(({ link }) => link))
  const linkNames = new Map([...links].map((link) => [link, nameLink(link)]))
  const hasLinkNames = [...linkNames.values()].some((name) => name !== null)
  return (
    <>
      {report.students.length > 0 && (
        <ReportTable
          title={t('Scores')}
          columns={[
            t('Student'),
            t('Score'),
            ...(hasLinkNames ? [t('Graded by')] : []),
            tInContext('questions', 'Answered'),
            t('Notes'),
            ...itemTitles,
          ]}
        >
          {report.students.map((result) => (
            <tr key={result.key}>
              <StudentHeading result={result} />
              <td className="homework-number">
                <b>{describeUnknownScore(result) ?? `${result.grade.score} / ${result.grade.total}`}</b>
              </td>
              {hasLinkNames && <td className="homework-number">{linkNames.get(result.link)}</td>}
              <td className="homework-number">{result.grade.answered}</td>
              <td className="homework-flag">
                {describeIrregularities(result)}
                {result.offer !== null && (
                  <Button
                    small
                    singleClick
                    onClick={() => onRegroup(result.student.name, result.offer === 'combine')}
                  >
                    {result.offer === 'combine' ? t('Combine') : t('Separate')}
                  </Button>
                )}
              </td>
              {result.grade.items.map((item) => (
                <td key={item.id} className="homework-number">
                  {describeUnknownScore(result, item) ?? `${item.score} / ${item.total}`}
                </td>
              ))}
            </tr>
          ))}
        </ReportTable>
      )}
      {report.students.some(({ submission }) => submission.program) && (
        <ReportTable title={t('Build Raft')} columns={[t('Student'), t('Result'), t('File')]}>
          {report.students.map((result) => (
            <ProgramRow key={result.key} result={result} />
          ))}
        </ReportTable>
      )}
      {uncounted.length > 0 && (
        <ReportTable title={t('Files not counted')} columns={[t('File'), t('Reason')]}>
          {uncounted.map(({ key, fileName, reason }) => (
            <tr key={key}>
              <th scope="row">
                <bdi>{fileName}</bdi>
              </th>
              <td>{reason}</td>
            </tr>
          ))}
        </ReportTable>
      )}
      {report.missed.length > 0 && (
        <ReportTable
          title={t('Most-missed questions')}
          columns={[
            t('Question'),
            tInContext('questions', 'Missed'),
            t('Wrong'),
            t('Answer revealed'),
            tInContext('questions', 'Unanswered'),
          ]}
        >
          {report.missed
            .slice(0, MAX_MISSED_QUESTIONS)
            .map(({ id, text, item, missed, wrong, revealed, unanswered, asked }) => (
              <tr key={id}>
                <th scope="row">
                  {text}{' '}
                  <small>{item.kind === 'practice' ? t('All exercises on this topic') : item.title}</small>
                </th>
                <td className="homework-number">
                  {t('{count} of {total}', { count: missed, total: asked })}
                </td>
                <td className="homework-number">{wrong}</td>
                <td className="homework-number">{revealed}</td>
                <td className="homework-number">{unanswered}</td>
              </tr>
            ))}
        </ReportTable>
      )}
    </>
  )
})

/** The student's name, above their ID. Without an ID, only the files' names tell two namesakes apart. */
function StudentHeading({ result: { student, files, hasNamesake } }: { result: StudentResult }) {
  const detail = student.id ?? (hasNamesake ? formatFileNames(files) : null)
  return (
    <th scope="row">
      <bdi>{student.name}</bdi>
      {detail !== null && (
        <small>
          <bdi>{detail}</bdi>
        </small>
      )}
    </th>
  )
}

/** A student's result in Build Raft. Renders nothing if they handed in no code. */
function ProgramRow({ result }: { result: StudentResult }) {
  const { student, program } = result.submission
  if (program === undefined) return null
  // The name ends in .txt because Windows runs a .js file on a double-click, outside any sandbox.
  const save = () =>
    downloadFile(`${toFileNameStem(formatStudent(student)) ?? 'raft'}.js.txt`, program.source, 'text/plain')
  return (
    <tr>
      <StudentHeading result={result} />
      <td>{describeProgramCheck(result)}</td>
      <td>
        <Button onClick={save}>{t('Save code')}</Button>
      </td>
    </tr>
  )
}

function ReportTable({
  title,
  columns,
  children,
}: {
  title: string
  columns: readonly string[]
  children: ReactNode
}) {
  return (
    <>
      <h2>{title}</h2>
      <section className="card homework-table" aria-label={title} ref={makeFocusable}>
        <table>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{children}</tbody>
        </table>
      </section>
    </>
  )
}

/** Lets the keyboard scroll a wide table, which Safari does not allow by default. */
const makeFocusable = (element: HTMLElement | null): void => element?.setAttribute('tabindex', '0')
