import { X } from 'lucide-react'
import type { CSSProperties, ReactNode } from 'react'
import { type LogIndex, logIndex, term } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { formatClientCommand } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { EditedEntry } from '#core/simulation/model/edit.ts'
import type { RequestableField } from '#services/ui-state/field-request.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { termColor } from '../../components/format.ts'
import { type EditableValue, InlineEdit } from '../../components/InlineEdit.tsx'
import { formatEntryInFull } from '../selectors/members.ts'
import { applyParsed } from './apply-edit.ts'
import { parseCommand, parseEntries, parseWholeNumber } from './edit-text.ts'
import './entry-list.css'

/** Replaces the entries from index `from` on. Returns `null`, or the sentence that says why it cannot. */
export type ReplaceEntries = (from: LogIndex, entries: readonly EditedEntry[]) => string | null

interface Props {
  /** Consecutive entries. */
  readonly entries: readonly LogEntry[]
  /** The index of the last entry, which may come after those that are listed. */
  readonly lastIndex: number
  /** Entries up to this index are solid. */
  readonly commitIndex?: number
  /** Makes the edits, or `null` if the list is read-only. */
  readonly onReplace: ReplaceEntries | null
  /** Lets a command open the field that appends entries. */
  readonly field?: RequestableField
  /** What comes before the entries, such as the word for an empty list. */
  readonly children?: ReactNode
}

/**
 * The entries of a log or an AppendEntries, each with its index, term and command. If it is editable, it can also
 * be truncated at any entry and appended to.
 */
export function EntryList({ entries, lastIndex, commitIndex = 0, onReplace, field, children }: Props) {
  // A change restates all later entries, so it needs to know them.
  const isComplete = entries.at(-1)?.index === lastIndex
  const append: EditableValue | null = onReplace && {
    label: t(/* id: entriesToAppend */ 'the entries to append'),
    placeholder: '1 1 2 x=3',
    getText: () => '',
    commit: (text) => applyParsed(parseEntries(text), (added) => onReplace(logIndex(lastIndex + 1), added)),
  }
  return (
    <div className="entry-list">
      {children}
      {entries.length > 0 && (
        <ol>
          {entries.map((entry, i) => (
            <Entry
              key={entry.index}
              entry={entry}
              isCommitted={entry.index <= commitIndex}
              onChange={
                onReplace !== null && isComplete
                  ? (changed) =>
                      onReplace(entry.index, [changed, ...entries.slice(i + 1).map(({ term }) => ({ term }))])
                  : null
              }
              onTruncate={onReplace && (() => onReplace(entry.index, []))}
            />
          ))}
        </ol>
      )}
      {entries.length > 0 && !isComplete && <span>…</span>}
      {/* The controls keep their room during playback, so that nothing moves at a pause. */}
      <span className="entry-list-append" data-hidden={append === null ? '' : undefined}>
        {append === null ? (
          APPEND_LABEL
        ) : (
          <InlineEdit value={append} field={field}>
            {APPEND_LABEL}
          </InlineEdit>
        )}
      </span>
    </div>
  )
}

const APPEND_LABEL = t('Append…')

interface EntryProps {
  readonly entry: LogEntry
  readonly isCommitted: boolean
  readonly onChange: ((changed: EditedEntry) => string | null) | null
  readonly onTruncate: (() => string | null) | null
}

function Entry({ entry, isCommitted, onChange, onTruncate }: EntryProps) {
  const { index, command } = entry
  const shownTerm = <b>{entry.term}</b>
  const shownCommand = formatEntryInFull(command)
  const truncate = () => {
    const error = onTruncate?.()
    if (error != null) showToast(error, 'bad')
  }
  const truncateLabel =
    onTruncate && t(/* id: truncateFrom */ 'Delete entry {index} and all that follow it', { index })
  return (
    <li
      style={{ '--term': termColor(entry.term) } as CSSProperties}
      data-committed={isCommitted || undefined}
      title={t('Entry {index}, from term {term}', { index, term: entry.term })}
    >
      <small>{index}</small>
      {onChange === null ? (
        <>
          <span>{shownTerm}</span>
          <span>{shownCommand}</span>
        </>
      ) : (
        <>
          <InlineEdit value={describeTerm(entry, onChange)}>{shownTerm}</InlineEdit>
          <InlineEdit value={describeCommand(entry, onChange)}>{shownCommand}</InlineEdit>
        </>
      )}
      {truncateLabel !== null && (
        <button type="button" aria-label={truncateLabel} title={truncateLabel} onClick={truncate}>
          <X aria-hidden="true" />
        </button>
      )}
    </li>
  )
}

type ChangeEntry = NonNullable<EntryProps['onChange']>

const describeTerm = (entry: LogEntry, onChange: ChangeEntry): EditableValue => ({
  label: t(/* id: termOfEntry */ 'the term of entry {index}', { index: entry.index }),
  isNumeric: true,
  getText: () => `${entry.term}`,
  commit: (text) => applyParsed(parseWholeNumber(text), (value) => onChange({ term: term(value) })),
})

const describeCommand = (entry: LogEntry, onChange: ChangeEntry): EditableValue => ({
  label: t(/* id: commandOfEntry */ 'the command of entry {index}', { index: entry.index }),
  placeholder: 'x=3',
  getText: () => (isKeyValueCommand(entry.command) ? formatClientCommand(entry.command) : ''),
  commit: (text) => applyParsed(parseCommand(text), (command) => onChange({ term: entry.term, command })),
})
