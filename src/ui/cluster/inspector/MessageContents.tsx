import { memo } from 'react'
import { formatEntryPayload } from '../../../core/raft/format-command.ts'
import type { LogEntry } from '../../../core/raft/log.ts'
import type { Message } from '../../../core/raft/messages.ts'
import { termColor } from '../../components/format.ts'
import { formatCompactConfiguration } from '../selectors/members.ts'
import { listMessageFields } from './message-fields.ts'

export const MessageContents = memo(function MessageContents({ message }: { message: Message }) {
  return (
    <section>
      <h3>Contents</h3>
      <dl className="inspector-fields">
        {listMessageFields(message).map(({ name, value, note }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {value}
              {note !== undefined && <small>{note}</small>}
            </dd>
          </div>
        ))}
        {message.kind === 'AppendEntries' && <Entries entries={message.entries} />}
      </dl>
    </section>
  )
})

function Entries({ entries }: { entries: readonly LogEntry[] }) {
  return (
    <div>
      <dt>entries[]</dt>
      <dd>
        {entries.length === 0 ? (
          <>
            none<small>a heartbeat</small>
          </>
        ) : (
          <ol className="message-entries">
            {entries.map(({ index, term, command }) => (
              <li
                key={index}
                style={{ borderColor: termColor(term) }}
                title={`Entry ${index} of term ${term}`}
              >
                <small>{index}</small>
                <b style={{ color: termColor(term) }}>{term}</b>
                {command.kind === 'Configuration'
                  ? formatCompactConfiguration(command.configuration)
                  : formatEntryPayload(command)}
              </li>
            ))}
          </ol>
        )}
      </dd>
    </div>
  )
}
