import { dequal } from 'dequal'
import { type ClientId, type LogIndex, MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import {
  type CommandEpisodeOutcome,
  type Episode,
  type EpisodeBoundary,
  toEpisodeBoundary,
} from './episode.ts'

/** What is known about a command so far. `end` is its latest event. */
interface FollowedCommand {
  readonly command: ClientCommand | string
  readonly start: EpisodeBoundary
  end: EpisodeBoundary
  outcome?: CommandEpisodeOutcome
  otherCommandCount?: number
}

const OUTCOME_OF_FACT: Partial<Record<FactKind, CommandEpisodeOutcome>> = {
  ClientAnswered: 'answered',
  CommandLost: 'lost',
  ClientGaveUp: 'abandoned',
  ClientLostSession: 'abandoned',
}

/**
 * Finds the commands and membership changes of a run or a trace. In a run, an episode lasts from a client's request to
 * its outcome. A trace has no clients, so there it lasts from append to commit.
 */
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
  return joinOverlapping(tracker.all).map((request) =>
    toEpisode(request, { isComplete: request.outcome !== undefined }),
  )
}

/** Makes one episode of the user's commands that are under way together. One that goes wrong keeps its own. */
function joinOverlapping(requests: readonly Request[]): Request[] {
  let first: Request | undefined
  const joined: Request[] = []
  for (const request of requests) {
    const { client, command, outcome, start, end } = request
    const canJoin = client === MANUAL_CLIENT_ID && outcome === 'answered' && isKeyValueCommand(command)
    if (canJoin && first !== undefined && start.event < first.end.event) {
      first.otherCommandCount = (first.otherCommandCount ?? 0) + 1
      if (end.event > first.end.event) first.end = end
      continue
    }
    if (canJoin) first = request
    joined.push(request)
  }
  return joined
}

interface Request extends FollowedCommand {
  readonly client: ClientId
  readonly command: ClientCommand
  /** The latest entry that a leader has appended for it. */
  entry?: EntryId
}

type CommandFact = Extract<Fact, { readonly client: ClientId; readonly command: ClientCommand }>

/**
 * Assigns facts to requests. A client can have several requests with the same command, as after the user
 * presses *Retry*.
 */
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
    // Giving up does not extend the episode, because it comes long after the last event that is worth
    // replaying.
    if (fact.kind !== 'ClientGaveUp') request.end = now
    if (fact.kind === 'CommandAppended') request.entry = { index: fact.index, term: fact.term }
    const outcome = OUTCOME_OF_FACT[fact.kind]
    if (outcome !== undefined) this.settle(request, outcome)
  }

  /**
   * Marks the user's requests whose entries have just been committed. The other clients, which generate an automatic
   * workload, are left out, because the fact does not list their commands.
   */
  onCommit({ commands = [], first, last }: FactOfKind<'Committed'>, now: EpisodeBoundary): void {
    for (const command of commands) {
      const request = this.listOpenRequests(MANUAL_CLIENT_ID, command).findLast(
        ({ entry, outcome }) =>
          outcome !== 'committed' && entry !== undefined && first <= entry.index && entry.index <= last,
      )
      if (request === undefined) continue
      request.outcome = 'committed'
      request.end = now
    }
  }

  /** Records an outcome, and closes the request unless more can become of it. */
  private settle(request: Request, outcome: CommandEpisodeOutcome): void {
    // Giving up does not replace an outcome that is already known.
    if (outcome !== 'abandoned' || request.outcome === undefined) request.outcome = outcome
    // After the client gives up, its entry may still be committed. `onCommit` detects that only for the user.
    const mayStillCommit =
      request.outcome === 'abandoned' && request.client === MANUAL_CLIENT_ID && request.entry !== undefined
    if (!mayStillCommit) this.open = this.open.filter((other) => other !== request)
  }

  /**
   * Returns the open request that a fact belongs to. Most facts have no serial number, so requests with the
   * same command are distinguished by when they were issued, or by their log entries.
   */
  private findRequest(fact: CommandFact, now: EpisodeBoundary): Request | undefined {
    const matching = this.listOpenRequests(fact.client, fact.command)
    const waiting = matching.filter(({ outcome }) => outcome !== 'abandoned')
    // The oldest request that is recent enough for the client to have waited only this long.
    const findIssuedWithin = (waitedMicros: number) =>
      waiting.find(({ start }) => start.at >= now.at - waitedMicros)
    switch (fact.kind) {
      case 'ClientAnswered':
        return findIssuedWithin(fact.took)
      case 'ClientGaveUp':
        return findIssuedWithin(fact.waited)
      case 'ClientLostSession':
        // Nothing in the fact identifies the request, so assume the oldest.
        return waiting[0]
      case 'CommandLost': {
        const ownerOfLostEntry = matching.find(
          ({ entry }) => entry?.index === fact.index && entry.term === fact.term,
        )
        return ownerOfLostEntry ?? matching[0]
      }
      default: {
        // The other facts, such as `CommandAppended`, report the progress of a request. Assume the newest request,
        // and prefer one that no leader has appended yet.
        const newestWithoutEntry = waiting.findLast(({ entry }) => entry === undefined)
        return newestWithoutEntry ?? waiting.at(-1)
      }
    }
  }

  private listOpenRequests(client: ClientId, command: ClientCommand): Request[] {
    return this.open.filter((request) => request.client === client && dequal(request.command, command))
  }
}

interface TraceEntry extends FollowedCommand {
  /** The leader that appended the entry. */
  readonly server: ServerId
  readonly index: LogIndex
}

/** Follows each entry of a trace until its leader commits it. */
function followTraceEntries(facts: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  let open: TraceEntry[] = []
  for (const record of facts) {
    const { fact } = record
    if (fact.kind === 'EntryAdded') {
      const start = toEpisodeBoundary(record)
      open.push({ server: fact.server, index: fact.index, command: fact.text, start, end: start })
    } else if (fact.kind === 'Committed') {
      const end = toEpisodeBoundary(record)
      const isCommitted = ({ server, index }: TraceEntry) => server === fact.server && index <= fact.last
      for (const entry of open.filter(isCommitted))
        episodes.push(toEpisode({ ...entry, end }, { isComplete: true }))
      open = open.filter((entry) => !isCommitted(entry))
    } else if (fact.kind === 'BecameLeader') {
      // Stop following a leader's entries when it is elected again, since their indexes may now hold others.
      for (const entry of open.filter(({ server }) => server === fact.server))
        episodes.push(toEpisode(entry, { isComplete: false }))
      open = open.filter(({ server }) => server !== fact.server)
    }
  }
  return [...episodes, ...open.map((entry) => toEpisode(entry, { isComplete: false }))]
}

function toEpisode(
  { command, start, end, outcome, otherCommandCount }: FollowedCommand,
  { isComplete }: Pick<Episode, 'isComplete'>,
): Episode {
  const kind = typeof command === 'string' || isKeyValueCommand(command) ? 'command' : 'membership'
  return {
    kind,
    command,
    start,
    end,
    isComplete,
    ...(outcome && { outcome }),
    ...(otherCommandCount && { otherCommandCount }),
  }
}
