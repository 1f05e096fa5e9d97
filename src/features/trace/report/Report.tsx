import { toPlainText } from '../../../content/narration/sentence.ts'
import { formatEntryPayload } from '../../../core/raft/format-command.ts'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { formatCount, formatInteger, formatMillis, formatServerName } from '../../../ui/components/format.ts'
import { type ReportData, SequenceDiagram } from './Diagram.tsx'
import { TraceExcerpt } from './Excerpt.tsx'

/** Explains one problem to a reader who has neither the trace nor Whitewater. */
export function Report({ data }: { data: ReportData }) {
  const { name, result, problem, steps, servers } = data
  const { line, sentence, detail, hint, section, field, consequences } = problem
  return (
    <main>
      <p className="about">
        <b>{name}</b> · {formatCount(result.servers, 'server')} · {formatCount(result.events, 'event')}
      </p>
      <h1>
        Line {formatInteger(line)}: {sentence} <small>Raft {section}</small>
      </h1>
      <p>{detail}</p>
      <TraceExcerpt line={line} texts={result.texts} field={field} />
      <p>
        <b>{hint}</b>
      </p>

      <h2>How it came about</h2>
      <SequenceDiagram data={data} />
      <ol className="steps">
        {steps.map(({ event, at, sentences, line }) => (
          <li key={event}>
            {formatMillis(at)} ms: {sentences.map(toPlainText).join(' ')}
            {line !== null && (
              <code>
                {formatInteger(line.line)}: {line.text}
              </code>
            )}
          </li>
        ))}
      </ol>

      <h2>The servers right after it</h2>
      <table>
        <thead>
          <tr>
            {['Server', 'Role', 'Term', 'Vote', 'Committed', 'Log: term and command'].map((title) => (
              <th key={title}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <ServerRow key={server.id} server={server} />
          ))}
        </tbody>
      </table>

      {consequences.length > 0 && (
        <>
          <h2>What it led to</h2>
          <ul>
            {consequences.slice(0, 10).map((other) => (
              <li key={`${other.line} ${other.sentence}`}>
                Line {formatInteger(other.line)}: {other.sentence} {other.section}
              </li>
            ))}
          </ul>
        </>
      )}
      <footer>Written by Whitewater. Open the trace there to step through the run.</footer>
    </main>
  )
}

function ServerRow({ server }: { server: ServerFrame }) {
  const { id, state, role, currentTerm, votedFor, commitIndex, entries } = server
  return (
    <tr>
      <th>{formatServerName(id)}</th>
      <td>{state === 'down' ? 'crashed' : role}</td>
      <td>{currentTerm}</td>
      <td>{votedFor === null ? '–' : formatServerName(votedFor)}</td>
      <td>{commitIndex}</td>
      <td>
        {entries.map((entry, i) => (
          <span key={i} className="entry">
            <b>{entry.term}</b> {formatEntryPayload(entry.command)}
          </span>
        ))}
      </td>
    </tr>
  )
}
