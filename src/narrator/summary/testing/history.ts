// The changes of a replayed run, found by comparing each state with the one before.

import { group } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import { isSamePayload } from '#core/raft/model/commands.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Replay, ServerState, Step } from './replay.ts'

/** A server before and after a step. In step 0, both are its initial state. */
export interface Change {
  readonly step: Step
  readonly before: ServerState
  readonly after: ServerState
}

/** An entry that enters a server's log, leaves it, or comes under its commitIndex. */
export interface EntryChange extends Change {
  readonly entry: LogEntry
}

/** A server's answer to a request for its vote or pre-vote. */
export interface Answer extends Change {
  readonly candidate: ServerId
  readonly term: number
  readonly isPreVote: boolean
  readonly isGranted: boolean
  readonly isLogBehind: boolean
}

/** Each list is in the order of the run. */
export interface RunHistory extends Replay {
  readonly changes: readonly Change[]
  readonly campaigns: readonly Change[]
  readonly victories: readonly Change[]
  readonly answers: readonly Answer[]
  /** The first time that each voter votes for each candidate in a term. */
  readonly votes: readonly (Change & { readonly candidate: ServerId; readonly term: number })[]
  readonly gains: readonly EntryChange[]
  readonly removals: readonly EntryChange[]
  /** The first commit of each entry. */
  readonly commits: readonly EntryChange[]
}

export function deriveHistory(replay: Replay): RunHistory {
  const changes = replay.steps.flatMap((step) =>
    step.servers.flatMap((after, i): Change[] => {
      const before = replay.steps[step.eventCount - 1]?.servers[i] ?? after
      const isMessageToOther = step.received !== null && step.received.message.to !== after.id
      return isMessageToOther ? [] : [{ step, before, after }]
    }),
  )
  const answers = changes.flatMap(listAnswers)
  return {
    ...replay,
    changes,
    answers,
    campaigns: changes.filter(isCampaign),
    victories: changes.filter(
      ({ before, after }) =>
        after.role === 'leader' &&
        (before.role !== 'leader' || (before.term !== after.term && after.votedFor === after.id)),
    ),
    votes: keepFirst(changes.flatMap(listVotes), (vote) => `${vote.after.id}/${vote.term}/${vote.candidate}`),
    gains: changes.flatMap((change) =>
      listMissing(change.after.log, change.step.eventCount === 0 ? [] : change.before.log, change),
    ),
    removals: changes.flatMap((change) => listMissing(change.before.log, change.after.log, change)),
    commits: keepFirst(changes.flatMap(listCommits), ({ entry }) => getEntryKey(entry)),
  }
}

/** With a bug, a candidate retries in the same term, which changes no state. */
const isCampaign = ({ step, before, after }: Change): boolean =>
  (after.term > before.term && after.role === 'candidate') ||
  step.facts.some((fact) => fact.kind === 'BecameCandidate' && fact.server === after.id)

function listAnswers(change: Change): Answer[] {
  const request = change.step.received?.message
  if (request?.kind !== 'RequestVote' && request?.kind !== 'PreVote') return []
  const { log } = change.before
  const lastTerm = log.at(-1)?.term ?? 0
  return [
    {
      ...change,
      candidate: request.from,
      term: request.term,
      isPreVote: request.kind === 'PreVote',
      isGranted: change.step.sent.some((reply) => 'voteGranted' in reply && reply.voteGranted),
      isLogBehind: (request.lastLogTerm - lastTerm || request.lastLogIndex - log.length) < 0,
    },
  ]
}

/** A vote shows in the state or, with a bug that does not record it, only in the reply. */
function listVotes(change: Change): RunHistory['votes'] {
  const { step, before, after } = change
  const granted = listAnswers(change).filter(({ isGranted, isPreVote }) => isGranted && !isPreVote)
  const isNew = step.eventCount === 0 || after.votedFor !== before.votedFor || after.term !== before.term
  return isNew && after.votedFor !== null
    ? [...granted, { ...change, candidate: after.votedFor, term: after.term }]
    : granted
}

function listCommits(change: Change): EntryChange[] {
  const { step, before, after } = change
  const known = step.eventCount === 0 || after.log !== before.log ? 0 : before.commitIndex
  return after.log.slice(known, after.commitIndex).map((entry) => ({ ...change, entry }))
}

const listMissing = (log: readonly LogEntry[], other: readonly LogEntry[], change: Change): EntryChange[] =>
  log === other ? [] : log.filter((entry) => !hasEntry(other, entry)).map((entry) => ({ ...change, entry }))

const keepFirst = <Item>(items: readonly Item[], getKey: (item: Item) => string): Item[] =>
  [...group(items, getKey).values()].map(([first]) => first as Item)

/** The command and its request are a part of it, since a bug or an edit can give two entries one index and term. */
export const getEntryKey = ({ index, term, command, request }: LogEntry): string =>
  `${index}/${term}/${JSON.stringify(command)}/${request?.serial}`

export const isSameEntry = (a: LogEntry, b: LogEntry | undefined): boolean =>
  a === b ||
  (a.index === b?.index &&
    a.term === b.term &&
    isSamePayload(a.command, b.command) &&
    a.request?.serial === b.request?.serial)

export const hasEntry = (log: readonly LogEntry[], entry: LogEntry): boolean =>
  isSameEntry(entry, log[entry.index - 1])

/** Whether the change is a server's handling of a leader's request. */
export const isByLeader = ({ step }: Change): boolean =>
  step.received?.message.kind === 'AppendEntries' || step.received?.message.kind === 'InstallSnapshot'

const isCut = ({ cuts }: Step, a: ServerId, b: ServerId): boolean =>
  cuts.some(([from, to]) => from === a && to === b)

/** Whether a server can exchange messages with a majority of the voters that it knows. */
export const reachesMajority = (step: Step, { id, configuration }: ServerState): boolean =>
  hasQuorum(
    configuration,
    (voter) =>
      step.servers[voter - 1]?.state === 'up' &&
      !step.deadLinks.some((link) => voter !== id && link.includes(id) && link.includes(voter)),
  )

/** Lists the groups of servers between which no message can pass, or none if there is only one. */
export function listSides(step: Step): ServerId[][] {
  const ids = step.servers.map(({ id }) => id)
  const findLowestOnSide = (id: ServerId) => {
    const side = new Set([id])
    for (const a of side) for (const b of ids) if (!isCut(step, a, b) || !isCut(step, b, a)) side.add(b)
    return Math.min(...side)
  }
  const sides = [...group(ids, findLowestOnSide).values()]
  return sides.length > 1 ? sides : []
}
