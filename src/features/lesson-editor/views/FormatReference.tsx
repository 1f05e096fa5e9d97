import { t } from '#core/i18n/translate.ts'
import './lesson-editor.css'

/** Examples of the features that an author can only write in Markdown. docs/lessons.md has the whole format. */
const FORMAT_EXAMPLES: readonly (readonly [purpose: string, example: string])[] = [
  [t('Start a section'), '# Elections'],
  [
    t('Set up the cluster for the slides that follow'),
    '```scenario\nservers: 3\nbreak: [vote-twice]\nsettings: {preVote: false}\nscript:\n  - 10 ms: time-out S1\n  - 80 ms: put x 1 to S1\n```',
  ],
  [t('Have a claim checked against the run'), '> expect: {leaders: [S1]}'],
  [t('Ask for servers or for a number'), '> answer: [S2, S3]'],
  [t('Leave a question ungraded'), '> predict: true'],
  [t('Let the learner reach a goal'), '> goal: {down: [S1]}\n> allow: [crash]\n> solution: [crash S1]'],
]

/** A collapsed list of examples of the lesson format, shown beside the editor's Markdown view. */
export const FormatReference = () => (
  <details className="editor-reference">
    <summary>{t('Examples of the format')}</summary>
    <dl>
      {FORMAT_EXAMPLES.map(([purpose, example]) => (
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
