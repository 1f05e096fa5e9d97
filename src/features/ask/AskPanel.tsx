import { ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import type { LogEntryRef } from '../../analysis/queries/entry.ts'
import { formatEntryPayload } from '../../core/raft/format-command.ts'
import type { LogEntry } from '../../core/raft/log.ts'
import type { Frame, ServerFrame } from '../../engine/protocol/protocol.ts'
import { useCalm, useRun } from '../../ui/hooks/run-context.ts'
import { AnswerView } from './AnswerView.tsx'
import { ask, askingOf, chooseEntry, closeAnswer, type Topic } from './ask.ts'
import './asking.css'

/**
 * Offers questions about the current cluster state, such as who can win an election, and answers them by
 * simulating possible futures.
 */
export function AskPanel() {
  const frame = useCalm((state) => state.frame)
  const chosen = useStore(askingOf(useRun()), ({ entry }) => entry)
  if (frame === null) return null
  if (frame.end !== null)
    return (
      <div className="panel">
        <p>The run ends here, so there is no future to try.</p>
      </div>
    )
  const entries = entriesIn(frame)
  const entry = entries.find((one) => isSame(one, chosen)) ?? usualEntry(frame, entries)
  return (
    <div className="panel asking">
      <section aria-labelledby="asking-title">
        <h3 id="asking-title">
          Ask about this moment <small>answered by trying what can happen next</small>
        </h3>
        <Question topic="winners" entry={null}>
          Who can win an election now?
        </Question>
        <Question topic="progress" entry={null}>
          Can the cluster still make progress?
        </Question>
      </section>
      {entry !== null && (
        <section aria-labelledby="asking-entry">
          <h3 id="asking-entry">
            Ask about an entry <small>choose it here or in the logs</small>
          </h3>
          <EntryChoice entries={entries} entry={entry} />
          <Question topic="loss" entry={entry}>
            Can this entry still be lost?
          </Question>
          <Question topic="commit" entry={entry}>
            What must happen before it is committed?
          </Question>
        </section>
      )}
    </div>
  )
}

function Question({
  topic,
  entry,
  children,
}: {
  topic: Topic
  entry: LogEntryRef | null
  children: ReactNode
}) {
  const run = useRun()
  const asking = useStore(askingOf(run))
  const scenario = useCalm((state) => state.scenario)
  const events = useCalm(({ frame }) => frame?.events ?? 0)
  // An answer is valid only at the position where it was computed.
  const isHere = asking.scenario === null || (asking.scenario === scenario && asking.events === events)
  const isOpen = asking.topic === topic && isHere
  return (
    <div className="asking-question">
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => (isOpen ? closeAnswer(run) : void ask(run, topic, entry))}
      >
        <ChevronRight aria-hidden="true" />
        {children}
      </button>
      <div role="status">{isOpen && <AnswerView answer={asking.answer} />}</div>
    </div>
  )
}

function EntryChoice({ entries, entry }: { entries: readonly LogEntry[]; entry: LogEntry }) {
  const run = useRun()
  return (
    <select
      className="panel-select asking-entry"
      aria-label="Entry"
      value={entries.indexOf(entry)}
      onChange={({ target }) => {
        const wanted = entries[Number(target.value)]
        if (wanted !== undefined) chooseEntry(run, wanted)
      }}
    >
      {entries.map((one, i) => (
        <option key={`${one.index} ${one.term}`} value={i}>
          {`Entry ${one.index}, term ${one.term}${textOf(one)}`}
        </option>
      ))}
    </select>
  )
}

const textOf = ({ command }: LogEntry): string => {
  const text = command.kind === 'Configuration' ? 'members' : formatEntryPayload(command)
  return text === '' ? '' : `: ${text}`
}

/** Returns the distinct entries of all logs, sorted by index and then term. */
function entriesIn({ servers }: Frame): readonly LogEntry[] {
  const found = new Map<string, LogEntry>()
  for (const { entries } of servers) for (const one of entries) found.set(`${one.index} ${one.term}`, one)
  return [...found.values()].sort((a, b) => a.index - b.index || a.term - b.term)
}

/** Picks the first entry that is neither committed nor on every server, or else the last entry. */
const usualEntry = ({ committed, servers }: Frame, entries: readonly LogEntry[]): LogEntry | null =>
  entries.find((one) => one.index > committed && !servers.every((server) => hasIt(server, one))) ??
  entries.at(-1) ??
  null

const hasIt = ({ entries }: ServerFrame, one: LogEntryRef): boolean =>
  entries.some((other) => isSame(other, one))

const isSame = (a: LogEntryRef, b: LogEntryRef | null): boolean => a.index === b?.index && a.term === b.term
