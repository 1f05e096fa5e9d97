import { memo, type ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { ClassReport } from './model/class-report.ts'
import { describeIrregularities, listUncountedFiles } from './report-text.ts'

const MAX_MISSED_QUESTIONS = 10

/** Shows a class's scores, the files that do not count, and the most-missed questions. */
export const ClassReportView = memo(function ClassReportView({ report }: { report: ClassReport }) {
  const uncounted = listUncountedFiles(report)
  const titles = report.students[0]?.grade.items.map(({ title }) => title) ?? []
  return (
    <>
      {report.students.length > 0 && (
        <ReportTable
          title={t('Scores')}
          columns={[t('Student'), t('Score'), tInContext('questions', 'Answered'), t('Notes'), ...titles]}
        >
          {report.students.map((result) => (
            <tr key={result.submission.student}>
              <th scope="row">
                <bdi>{result.submission.student}</bdi>
              </th>
              <td className="homework-number">
                <b>{`${result.grade.score} / ${result.grade.total}`}</b>
              </td>
              <td className="homework-number">{result.grade.answered}</td>
              <td className="homework-flag">{describeIrregularities(result)}</td>
              {result.grade.items.map(({ id, score, total }) => (
                <td key={id} className="homework-number">{`${score} / ${total}`}</td>
              ))}
            </tr>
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
            tInContext('questions', 'Unanswered'),
          ]}
        >
          {report.missed
            .slice(0, MAX_MISSED_QUESTIONS)
            .map(({ id, text, item, wrong, unanswered, asked }) => (
              <tr key={id}>
                <th scope="row">
                  {text}{' '}
                  <small>
                    {item.kind === 'practice' ? t('All practice questions of this kind') : item.title}
                  </small>
                </th>
                <td className="homework-number">
                  {t('{count} of {total}', { count: wrong + unanswered, total: asked })}
                </td>
                <td className="homework-number">{wrong}</td>
                <td className="homework-number">{unanswered}</td>
              </tr>
            ))}
        </ReportTable>
      )}
    </>
  )
})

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
      <section className="homework-table" aria-label={title} ref={makeFocusable}>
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
