import { dequal } from 'dequal'
import type { ClientId, LogIndex, ServerId } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** A command that has no outcome yet. `end` is its latest event. */
interface OpenCommand {
  readonly command: ClientCommand | string
  readonly start: EpisodeBoundary
  end: EpisodeBoundary
}

const OUTCOMES: readonly FactKind[] = ['ClientAnswered', 'ClientGaveUp', 'ClientLostSession', 'CommandLost']

/** Finds the commands and membership changes of a run or a trace. */
export const findCommandEpisodes = (facts: readonly FactRecord[]): Episode[] => [
  ...followClientRequests(facts),
  ...followTraceEntries(facts),
]

/** Follows each request until it is answered, given up or lost. Equal requests of a client end in order. */
function followClientRequests(facts: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  const open: (OpenCommand & { readonly client: ClientId })[] = []
  for (const record of facts) {
    const { fact } = record
    if (!('client' in fact && 'command' in fact) || fact.command.kind === 'OpenSession') continue
    const { client, command } = fact
    const end = toEpisodeBoundary(record)
    if (fact.kind === 'ClientSent' && fact.attempt === 1) {
      open.push({ client, command, start: end, end })
      continue
    }
    // A client may give up a request that it never got to send, while an equal one from before is still open.
    const issuedAt = fact.kind === 'ClientGaveUp' ? record.at - fact.waited : 0
    const request = open.find(
      (other) => other.client === client && other.start.at >= issuedAt && dequal(other.command, command),
    )
    if (request === undefined) continue
    request.end = end
    if (OUTCOMES.includes(fact.kind)) {
      open.splice(open.indexOf(request), 1)
      episodes.push(toEpisode(request, true))
    }
  }
  return [...episodes, ...open.map((request) => toEpisode(request, false))]
}

/** Follows each entry of a trace until its leader commits it. */
function followTraceEntries(facts: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  let open: (OpenCommand & { readonly server: ServerId; readonly index: LogIndex })[] = []
  for (const record of facts) {
    const { fact } = record
    if (fact.kind === 'EntryAdded') {
      const start = toEpisodeBoundary(record)
      open.push({ server: fact.server, index: fact.index, command: fact.text, start, end: start })
    } else if (fact.kind === 'Committed' || fact.kind === 'BecameLeader') {
      // In a later term, the same index may hold another entry.
      const isCommit = fact.kind === 'Committed'
      const hasEnded = ({ server, index }: (typeof open)[number]) =>
        server === fact.server && (!isCommit || index <= fact.last)
      for (const entry of open.filter(hasEnded))
        episodes.push(toEpisode(isCommit ? { ...entry, end: toEpisodeBoundary(record) } : entry, isCommit))
      open = open.filter((entry) => !hasEnded(entry))
    }
  }
  return [...episodes, ...open.map((entry) => toEpisode(entry, false))]
}

function toEpisode({ command, start, end }: OpenCommand, isComplete: boolean): Episode {
  const kind = typeof command === 'string' || isKeyValueCommand(command) ? 'command' : 'membership'
  return { kind, command, start, end, isComplete }
}
