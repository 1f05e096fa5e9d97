import { range } from 'd3-array'
import { type ClientId, MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type CommandEpisodeOutcome, type Episode, toEpisodeBoundary } from './episode.ts'

/** A client's request or, in a trace, a leader's entry. */
interface Command {
  readonly command: ClientCommand | string
  readonly client?: ClientId
  readonly start: FactRecord
  end: FactRecord
  outcome?: CommandEpisodeOutcome
  otherCommandCount?: number
  /** The index at which a leader last appended it. */
  index?: number
}

type CommandFact = Extract<Fact, { readonly client: ClientId; readonly command: ClientCommand }>

/**
 * Lists the commands and membership changes. Under a workload, the story leaves out some requests and replies, so their
 * commands have no episode, or no outcome.
 */
export const listCommands = (told: readonly FactRecord[]): Episode[] =>
  [...joinOverlapping(followRequests(told)), ...followTraceEntries(told)].map(
    ({ command, start, end, outcome, otherCommandCount }) => ({
      kind: typeof command === 'string' || isKeyValueCommand(command) ? 'command' : 'membership',
      command,
      start: toEpisodeBoundary(start),
      end: toEpisodeBoundary(end),
      isComplete: outcome !== undefined || end.fact.kind === 'Committed',
      ...(outcome && { outcome }),
      ...(otherCommandCount && { otherCommandCount }),
    }),
  )

/** Follows each request to its reply or, if there is none, to the last thing that is told of its command. */
function followRequests(told: readonly FactRecord[]): Command[] {
  const all: Command[] = []
  /** The requests of each client for each command, oldest first. There can be several, as after *Retry*. */
  const equalRequests = new Map<string, Command[]>()
  const listOpen = (client: ClientId, command: ClientCommand): Command[] => {
    const key = `${client} ${JSON.stringify(command)}`
    const open = (equalRequests.get(key) ?? []).filter(
      ({ outcome }) => outcome !== 'answered' && outcome !== 'lost',
    )
    equalRequests.set(key, open)
    return open
  }
  for (const record of told) {
    const { fact } = record
    if (fact.kind === 'Committed') {
      // The fact does not list the commands of a workload.
      for (const command of fact.commands ?? []) {
        const request = listOpen(MANUAL_CLIENT_ID, command).findLast(
          ({ index = 0, outcome }) => fact.first <= index && index <= fact.last && outcome !== 'committed',
        )
        if (request) Object.assign(request, { end: record, outcome: 'committed' })
      }
    } else if (fact.kind === 'ClientSent' && fact.attempt === 1 && fact.command.kind !== 'OpenSession') {
      const request = { client: fact.client, command: fact.command, start: record, end: record }
      all.push(request)
      listOpen(fact.client, fact.command).push(request)
    } else if ('client' in fact && 'command' in fact) {
      const request = findRequest(fact, record.at, listOpen(fact.client, fact.command))
      if (request) advance(request, record)
    }
  }
  return all
}

/** Most facts have no serial number, so equal requests are told apart by when they were sent, or by their entries. */
function findRequest(fact: CommandFact, at: number, open: readonly Command[]): Command | undefined {
  if (fact.kind === 'CommandLost') return open.find(({ index }) => index === fact.index) ?? open[0]
  const waiting = open.filter(({ outcome }) => outcome !== 'abandoned')
  if (fact.kind === 'ClientAnswered') return waiting.find(({ start }) => start.at >= at - fact.took)
  if (fact.kind === 'ClientGaveUp') return waiting.find(({ start }) => start.at >= at - fact.waited)
  if (fact.kind === 'ClientLostSession') return waiting[0]
  return waiting.findLast(({ index }) => index === undefined) ?? waiting.at(-1)
}

function advance(request: Command, record: FactRecord): void {
  const { fact } = record
  // Giving up comes long after the last event that is worth replaying.
  if (fact.kind !== 'ClientGaveUp') request.end = record
  if (fact.kind === 'CommandAppended') request.index = fact.index
  if (fact.kind === 'ClientAnswered') request.outcome = 'answered'
  if (fact.kind === 'CommandLost') request.outcome = 'lost'
  if (fact.kind === 'ClientGaveUp' || fact.kind === 'ClientLostSession') request.outcome ??= 'abandoned'
}

/** Makes one episode of the user's commands that are under way together. One that goes wrong keeps its own. */
function joinOverlapping(requests: readonly Command[]): Command[] {
  let first: Command | undefined
  const joined: Command[] = []
  for (const request of requests) {
    const { client, command, outcome, start, end } = request
    const canJoin =
      client === MANUAL_CLIENT_ID && outcome === 'answered' && isKeyValueCommand(command as ClientCommand)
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

/** A trace has no clients, so there each entry is followed until its leader commits it. */
function followTraceEntries(told: readonly FactRecord[]): Command[] {
  const all: Command[] = []
  const byLeaderAndIndex = new Map<string, Command>()
  for (const record of told) {
    const { fact } = record
    if (fact.kind === 'EntryAdded') {
      const entry = { command: fact.text, start: record, end: record }
      all.push(entry)
      byLeaderAndIndex.set(`${fact.server} ${fact.index}`, entry)
    } else if (fact.kind === 'Committed' && all.length > 0)
      for (const index of range(fact.first, fact.last + 1)) {
        const entry = byLeaderAndIndex.get(`${fact.server} ${index}`)
        if (entry?.end.fact.kind === 'EntryAdded') entry.end = record
      }
  }
  return all
}
