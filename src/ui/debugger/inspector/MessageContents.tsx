import { memo } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import {
  EDITABLE_MESSAGE_FIELDS,
  getMessageProperty,
  type MessageField,
  readMessageField,
} from '#core/simulation/model/edit.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { listMessageFields } from '../../components/selectors/message-fields.ts'
import { applyEdit, useCanEditState } from '../../controls/editing/apply-edit.ts'
import { EditableMessageField } from '../../controls/editing/EditableState.tsx'
import { EntryList, type ReplaceEntries } from '../../controls/editing/EntryList.tsx'
import { EditHint } from './EditHint.tsx'
import './inspector.css'

interface Props {
  readonly flight: InFlightMessage
  /** Whether the message is still on its way, so that it can be edited while the run is paused. */
  readonly isEditable: boolean
}

/** The section of a message's panel that lists its fields and, for an AppendEntries, its entries. */
export const MessageContents = memo(function MessageContents({ flight, isEditable }: Props) {
  const { message } = flight
  // An edit refers to the message by ID. `n` numbers the messages on a link, and `copy` numbers a message's duplicates.
  const { from, to, n, copy } = flight.id
  const id: MessageId = { from, to, n, copy }
  const editableFields: readonly MessageField[] = isEditable ? EDITABLE_MESSAGE_FIELDS[message.kind] : []
  return (
    <section>
      <h3>
        {tInContext('of a message', 'Contents')} {editableFields.length > 0 && <EditHint />}
      </h3>
      <dl className="inspector-fields">
        {listMessageFields(message).map(({ name, value, note }) => {
          // `name` is a property of the message, and `field` is what an edit calls it, unless it is read-only.
          const field = editableFields.find((candidate) => getMessageProperty(candidate) === name)
          const rawValue = field && readMessageField(message, field)
          return (
            <div key={name}>
              <dt translate="no">{name}</dt>
              <dd>
                {field !== undefined && rawValue !== undefined ? (
                  <EditableMessageField message={id} name={field} current={rawValue}>
                    {value}
                  </EditableMessageField>
                ) : (
                  value
                )}
                {note !== undefined && <small>{note}</small>}
              </dd>
            </div>
          )
        })}
        {message.kind === 'AppendEntries' && <Entries message={message} id={id} isEditable={isEditable} />}
      </dl>
    </section>
  )
})

interface EntriesProps {
  readonly message: Message & { kind: 'AppendEntries' }
  readonly id: MessageId
  readonly isEditable: boolean
}

function Entries({ message, id, isEditable }: EntriesProps) {
  const run = useRun()
  const canEdit = useCanEditState() && isEditable
  const { entries, prevLogIndex } = message
  // The edit must list all of the message's entries, so the unchanged ones are listed too, by term alone. The simulator
  // fills in each command from a server's entry with the same index and term, or else keeps the current command.
  const replace: ReplaceEntries = (firstReplacedIndex, newEntries) => {
    const kept = entries.filter(({ index }) => index < firstReplacedIndex).map(({ term }) => ({ term }))
    return applyEdit(run, { kind: 'SetMessageEntries', message: id, entries: [...kept, ...newEntries] })
  }
  return (
    <div className="message-entries">
      <dt translate="no">entries[]</dt>
      <dd>
        <EntryList
          entries={entries}
          lastIndex={prevLogIndex + entries.length}
          onReplace={canEdit ? replace : null}
        >
          {entries.length === 0 && (
            <span>
              {t('none')}
              <small>{t('a heartbeat')}</small>
            </span>
          )}
        </EntryList>
      </dd>
    </div>
  )
}
