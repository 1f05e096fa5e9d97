import { t } from '#core/i18n/translate.ts'

/** What each part of the format is for, with an example. docs/lessons.md has the whole format. */
const EXAMPLES: readonly (readonly [purpose: string, example: string])[] = [
  [
    t('Set up the cluster for the steps that follow'),
    '```scenario\nservers: 5\nbreak: [vote-twice]\nsettings: {preVote: true}\nscript:\n  - 10 ms: time-out S1\n  - 80 ms: put x 1 to S1\n  - 90 ms: partition S1 S2 | S3 S4 S5\n  - 120 ms: crash S1\n  - 300 ms: heal\n  - 400 ms: cut S2 S3\n  - 500 ms: restore S2 S3\n```',
  ],
  [
    t('Stop at a moment, and point at something'),
    '> at: 120 ms\n> focus: [logs]\n> highlight: [S1, entry 2 on S1 S2, link S1 S3]',
  ],
  [t('Have a claim checked against the run'), '> expect: {leaders: [S1], committed: 1, logs: {S2: 1 1}}'],
  [t('Ask for servers or for a number'), '> answer: [S2, S3]'],
  [t('Leave a question ungraded'), '> predict: true'],
  [
    t('Let the learner reach a goal'),
    '> goal: {leadersInOneTerm: 2}\n> allow: [time-out, cut-link]\n> solution: [time-out S1, time-out S2]',
  ],
  [t('Let the learner be a server'), '> be: S3\n> decide: vote'],
]

/** A collapsed list of examples of the lesson format. */
export const FormatReference = () => (
  <details className="lesson-editor-reference">
    <summary>{t('Examples of the format')}</summary>
    <dl>
      {EXAMPLES.map(([purpose, example]) => (
        <div key={purpose}>
          <dt>{purpose}</dt>
          <dd>
            <pre className="mono">{example}</pre>
          </dd>
        </div>
      ))}
    </dl>
  </details>
)
