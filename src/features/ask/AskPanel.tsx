import { ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import type { LogEntryRef } from '../../analysis/queries/world.ts'
import { formatEntryPayload } from '../../core/raft/format-command.ts'
import type { LogEntry } from '../../core/raft/log.ts'
import type { Frame, ServerFrame } from '../../engine/protocol/protocol.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { AskAnswerView } from './AnswerView.tsx'
import {
  type AskTopic,
  askAboutCurrentState,
  closeAskAnswer,
  getAskPanelStore,
  selectEntryToAskAbout,
} from './ask.ts'
import './asking.css'

/**
 * Offers questions about the current cluster state, such as who can win an election, and answers them by
 * simulating possible futures.
 */
export function AskPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  const chosen = useStore(getAskPanelStore(useRun()), ({ entry }) => entry)
  if (frame === null) return null
  if (frame.end !== null)
    return (
      <div className="panel">
        <p>The run ends here, so there is no future to try.</p>
      </div>
    )
  const entries = listDistinctEntries(frame)
  const entry = entries.find((item) => isSameEntry(item, chosen)) ?? pickDefaultEntry(frame, entries)
  return (
    <div className="panel ask-panel">
      <section aria-labelledby="asking-title">
        <h3 id="asking-title">
          Ask about this moment <small>answered by trying what can happen next</small>
        </h3>
        <QuestionRow topic="winners" entry={null}>
          Who can win an election now?
        </QuestionRow>
        <QuestionRow topic="progress" entry={null}>
          Can the cluster still make progress?
        </QuestionRow>
      </section>
      {entry !== null && (
        <section aria-labelledby="asking-entry">
          <h3 id="asking-entry">
            Ask about an entry <small>choose it here or in the logs</small>
          </h3>
          <EntrySelect entries={entries} entry={entry} />
          <QuestionRow topic="loss" entry={entry}>
            Can this entry still be lost?
          </QuestionRow>
          <QuestionRow topic="commit" entry={entry}>
            What must happen before it is committed?
          </QuestionRow>
        </section>
      )}
    </div>
  )
}

function QuestionRow({
  topic,
  entry,
  children,
}: {
  topic: AskTopic
  entry: LogEntryRef | null
  children: ReactNode
}) {
  const run = useRun()
  const askState = useStore(getAskPanelStore(run))
  const scenario = useThrottledRunState((state) => state.scenario)
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  // An answer is valid only at the position where it was computed.
  const isCurrent =
    askState.scenario === null || (askState.scenario === scenario && askState.events === events)
  const isOpen = askState.topic === topic && isCurrent
  return (
    <div className="ask-panel-question">
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => (isOpen ? closeAskAnswer(run) : void askAboutCurrentState(run, topic, entry))}
      >
        <ChevronRight aria-hidden="true" />
        {children}
      </button>
      <div role="status">{isOpen && <AskAnswerView answer={askState.answer} />}</div>
    </div>
  )
}

function EntrySelect({ entries, entry }: { entries: readonly LogEntry[]; entry: LogEntry }) {
  const run = useRun()
  return (
    <select
      className="panel-select ask-panel-entry"
      aria-label="Entry"
      value={entries.indexOf(entry)}
      onChange={({ target }) => {
        const selected = entries[Number(target.value)]
        if (selected !== undefined) selectEntryToAskAbout(run, selected)
      }}
    >
      {entries.map((item, i) => (
        <option key={`${item.index} ${item.term}`} value={i}>
          {`Entry ${item.index}, term ${item.term}${formatCommandSuffix(item)}`}
        </option>
      ))}
    </select>
  )
}

const formatCommandSuffix = ({ command }: LogEntry): string => {
  const text = command.kind === 'Configuration' ? 'members' : formatEntryPayload(command)
  return text === '' ? '' : `: ${text}`
}

/** Returns the distinct entries of all logs, sorted by index and then term. */
function listDistinctEntries({ servers }: Frame): readonly LogEntry[] {
  const found = new Map<string, LogEntry>()
  for (const { entries } of servers) for (const item of entries) found.set(`${item.index} ${item.term}`, item)
  return [...found.values()].sort((a, b) => a.index - b.index || a.term - b.term)
}

/** Picks the first entry that is neither committed nor on every server, or else the last entry. */
const pickDefaultEntry = ({ committed, servers }: Frame, entries: readonly LogEntry[]): LogEntry | null =>
  entries.find((item) => item.index > committed && !servers.every((server) => storesEntry(server, item))) ??
  entries.at(-1) ??
  null

const storesEntry = ({ entries }: ServerFrame, item: LogEntryRef): boolean =>
  entries.some((other) => isSameEntry(other, item))

const isSameEntry = (a: LogEntryRef, b: LogEntryRef | null): boolean =>
  a.index === b?.index && a.term === b.term
