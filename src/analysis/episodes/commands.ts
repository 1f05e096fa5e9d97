import { dequal } from 'dequal'
import type { ClientId, LogIndex, ServerId } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import { type CommandEpisodeFate, type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** What is known about a command so far. `end` is its latest event. */
interface FollowedCommand {
  readonly command: ClientCommand | string
  readonly start: EpisodeBoundary
  end: EpisodeBoundary
  fate?: CommandEpisodeFate
}

const FATES: Partial<Record<FactKind, CommandEpisodeFate>> = {
  ClientAnswered: 'answered',
  CommandLost: 'lost',
  ClientGaveUp: 'abandoned',
  ClientLostSession: 'abandoned',
}

/** Finds the commands and membership changes of a run or a trace. */
export const findCommandEpisodes = (facts: readonly FactRecord[]): Episode[] => [
  ...followClientRequests(facts),
  ...followTraceEntries(facts),
]

/** Follows each request to its reply or, if there is none, to the last thing that happened to its command. */
function followClientRequests(facts: readonly FactRecord[]): Episode[] {
  const tracker = new RequestTracker()
  for (const record of facts) {
    const { fact } = record
    if (fact.kind === 'Committed') tracker.onCommit(fact, toEpisodeBoundary(record))
    else if ('client' in fact && 'command' in fact && fact.command.kind !== 'OpenSession')
      tracker.onCommandFact(fact, toEpisodeBoundary(record))
  }
  return tracker.all.map((request) => toEpisode(request, request.fate !== undefined))
}

interface Request extends FollowedCommand {
  readonly client: ClientId
  /** The latest entry that a leader has appended for it. */
  entry?: EntryId
}

type CommandFact = Extract<Fact, { readonly client: ClientId; readonly command: ClientCommand }>

/** Assigns facts to requests. A client can have several equal ones, as after *Retry*. */
class RequestTracker {
  readonly all: Request[] = []
  /** The requests about which more may be reported, oldest first. */
  private open: Request[] = []

  onCommandFact(fact: CommandFact, now: EpisodeBoundary): void {
    if (fact.kind === 'ClientSent' && fact.attempt === 1) {
      const request = { client: fact.client, command: fact.command, start: now, end: now }
      this.all.push(request)
      this.open.push(request)
      return
    }
    const request = this.findRequest(fact, now)
    if (request === undefined) return
    // A client gives up long after the last thing that is worth replaying.
    if (fact.kind !== 'ClientGaveUp') request.end = now
    if (fact.kind === 'CommandAppended') request.entry = fact
    const fate = FATES[fact.kind]
    if (fate !== undefined) this.settle(request, fate)
  }

  onCommit({ commands = [], first, last }: FactOfKind<'Committed'>, now: EpisodeBoundary): void {
    for (const command of commands) {
      const request = this.listEqual(MANUAL_CLIENT_ID, command).findLast(
        ({ entry, fate }) =>
          fate !== 'committed' && entry !== undefined && first <= entry.index && entry.index <= last,
      )
      if (request === undefined) continue
      request.fate = 'committed'
      request.end = now
    }
  }

  private settle(request: Request, fate: CommandEpisodeFate): void {
    if (fate !== 'abandoned' || request.fate === undefined) request.fate = fate
    // The entry of a user's command is followed even after the client has given up.
    const isFollowed =
      request.fate === 'abandoned' && request.client === MANUAL_CLIENT_ID && request.entry !== undefined
    if (!isFollowed) this.open = this.open.filter((other) => other !== request)
  }

  /** A fact has no serial number, so equal requests are told apart by when they were issued, or by their entries. */
  private findRequest(fact: CommandFact, now: EpisodeBoundary): Request | undefined {
    const equal = this.listEqual(fact.client, fact.command)
    const waiting = equal.filter(({ fate }) => fate !== 'abandoned')
    switch (fact.kind) {
      case 'ClientAnswered':
        return waiting.find(({ start }) => start.at >= now.at - fact.took)
      case 'ClientGaveUp':
        return waiting.find(({ start }) => start.at >= now.at - fact.waited)
      case 'ClientLostSession':
        return waiting[0]
      case 'CommandLost':
        return equal.find(({ entry }) => entry?.index === fact.index && entry.term === fact.term) ?? equal[0]
      default:
        return waiting.findLast(({ entry }) => entry === undefined) ?? waiting.at(-1)
    }
  }

  private listEqual(client: ClientId, command: ClientCommand): Request[] {
    return this.open.filter((request) => request.client === client && dequal(request.command, command))
  }
}

/** Follows each entry of a trace until its leader commits it. */
function followTraceEntries(facts: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  let open: (FollowedCommand & { readonly server: ServerId; readonly index: LogIndex })[] = []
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

function toEpisode({ command, start, end, fate }: FollowedCommand, isComplete: boolean): Episode {
  const kind = typeof command === 'string' || isKeyValueCommand(command) ? 'command' : 'membership'
  return { kind, command, start, end, isComplete, ...(fate && { fate }) }
}
