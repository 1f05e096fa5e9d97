// A line of a trace is usually a JSON object, which is hard to read, so it gets a title such as "S2 received
// RequestVote from S3".

import { t } from '#core/i18n/translate.ts'
import { formatInteger } from '#ui/components/format.ts'
import { describeTraceLine, type TraceLineFields } from './line-fields.ts'
import './trace-lines.css'

interface Row {
  /** The line's number within its file. */
  readonly number: number
  readonly text: string
  /** Whether this is the line in question. The others are its context. */
  readonly isCurrent: boolean
  /** Makes the line a button. */
  readonly onSelect?: (() => void) | undefined
}

interface Props {
  readonly rows: readonly Row[]
  /** Set if the checker found a problem or warning on the current line. `field` names the field to highlight. */
  readonly finding?: { readonly field: string | null } | null
}

/** Shows the current line of a trace as labeled fields, its neighbors as one phrase each, and the raw text on request. */
export function TraceLines({ rows, finding = null }: Props) {
  return (
    <div className="trace-lines" data-finding={finding === null ? undefined : ''}>
      <ol aria-label={t('Lines of the trace')}>
        {rows.map(({ number, text, isCurrent, onSelect }) => {
          const { title, groups } = describeTraceLine(text, finding?.field)
          const Title = onSelect === undefined ? 'div' : 'button'
          return (
            <li key={number} aria-current={isCurrent || undefined}>
              <Title className="trace-line-title" onClick={onSelect}>
                <span className="trace-number">{formatInteger(number)}</span>{' '}
                {title === null ? <code>{text}</code> : <span translate="no">{title}</span>}
              </Title>
              {isCurrent && groups.length > 0 && <FieldGroups groups={groups} />}
            </li>
          )
        })}
      </ol>
      <details>
        <summary>{t('Raw text')}</summary>
        {rows.map(({ number, text }) => (
          <div key={number} className="trace-line-raw">
            <span className="trace-number">{formatInteger(number)}</span> <code>{text}</code>
          </div>
        ))}
      </details>
    </div>
  )
}

const FieldGroups = ({ groups }: Pick<TraceLineFields, 'groups'>) => (
  <dl>
    {groups.map(({ label, fields }) => (
      <div key={label}>
        <dt>{label}</dt>
        <dd translate="no">
          {fields.map(({ name, value, isMarked }, i) => {
            const Field = isMarked ? 'mark' : 'span'
            return (
              <Field key={i}>
                {name} <code>{value}</code>
              </Field>
            )
          })}
        </dd>
      </div>
    ))}
  </dl>
)
