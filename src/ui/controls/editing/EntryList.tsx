// Shows the entries of a server's log or of an AppendEntries message as a row of boxes. If the list is editable, the
// user can change an entry's term or command, truncate the list at any entry, and append entries. Every such edit is
// expressed as one operation: replace all entries from some index on.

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
import { formatEntryInFull } from '../../components/selectors/members.ts'
import { applyParsed } from './apply-edit.ts'
import { parseCommand, parseEntries, parseWholeNumber } from './edit-text.ts'
import './entry-list.css'

/** Replaces the entries from index `from` on. Returns `null` on success, or an error message for the user. */
export type ReplaceEntries = (from: LogIndex, entries: readonly EditedEntry[]) => string | null

interface Props {
  /** Consecutive entries. */
  readonly entries: readonly LogEntry[]
  /** The index of the last entry, which may come after those that are listed. */
  readonly lastIndex: number
  /** Entries up to this index are drawn filled in, to mark them as committed. */
  readonly commitIndex?: number
  /** Makes the edits, or `null` if the list is read-only. */
  readonly onReplace: ReplaceEntries | null
  /** The name by which a UI command, such as a keyboard shortcut, can open the Append field. */
  readonly field?: RequestableField
  /** What comes before the entries, such as the word for an empty list. */
  readonly children?: ReactNode
}

/** Renders each entry with its index, term and command, followed by the Append field. */
export function EntryList({ entries, lastIndex, commitIndex = 0, onReplace, field, children }: Props) {
  const includesLastEntry = entries.at(-1)?.index === lastIndex
  // Changing an entry replaces all later entries too, so it is possible only if they are all listed.
  const createChangeHandler = ({ index }: LogEntry): ChangeEntry | null => {
    if (onReplace === null || !includesLastEntry) return null
    return (changed) => {
      // The later entries are listed by term alone, and the edit fills in their commands (see `EditedEntry`).
      const laterEntries = entries.filter((entry) => entry.index > index).map(({ term }) => ({ term }))
      return onReplace(index, [changed, ...laterEntries])
    }
  }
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
          {entries.map((entry) => (
            <Entry
              key={entry.index}
              entry={entry}
              isCommitted={entry.index <= commitIndex}
              onChange={createChangeHandler(entry)}
              onTruncate={onReplace && (() => onReplace(entry.index, []))}
            />
          ))}
        </ol>
      )}
      {entries.length > 0 && !includesLastEntry && <span>…</span>}
      {/* A read-only list hides Append but keeps its space, so that nothing moves when pausing enables editing. */}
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

/** Replaces one entry. Returns `null` on success, or an error message. */
type ChangeEntry = (changed: EditedEntry) => string | null

interface EntryProps {
  readonly entry: LogEntry
  readonly isCommitted: boolean
  /** `null` if the entry cannot be changed. */
  readonly onChange: ChangeEntry | null
  /** Deletes this entry and all later ones, and returns any error message. `null` if the list is read-only. */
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
          <InlineEdit value={toEditableTerm(entry, onChange)}>{shownTerm}</InlineEdit>
          <InlineEdit value={toEditableCommand(entry, onChange)}>{shownCommand}</InlineEdit>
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

const toEditableTerm = (entry: LogEntry, onChange: ChangeEntry): EditableValue => ({
  label: t(/* id: termOfEntry */ 'the term of entry {index}', { index: entry.index }),
  isNumeric: true,
  getText: () => `${entry.term}`,
  commit: (text) => applyParsed(parseWholeNumber(text), (value) => onChange({ term: term(value) })),
})

const toEditableCommand = (entry: LogEntry, onChange: ChangeEntry): EditableValue => ({
  label: t(/* id: commandOfEntry */ 'the command of entry {index}', { index: entry.index }),
  placeholder: 'x=3',
  getText: () => (isKeyValueCommand(entry.command) ? formatClientCommand(entry.command) : ''),
  commit: (text) => applyParsed(parseCommand(text), (command) => onChange({ term: entry.term, command })),
})
