// One action of the user's can take several events. A stroke drops the messages in its way and then cuts each link, and
// a crash between appending and sending drops the requests first. Those drops are not told, and neither is the way in
// which a plan gets each voter to hear its own candidate first.

import { type FactRecord, findRecord, type RecordedEvent } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { makesUpForDrop } from './fact-fields.ts'
import { findCategory } from './topics.ts'

const isDrop = (fact: Fact) => fact.kind === 'MessageLost' && fact.why === 'Dropped'

const listSimultaneousFacts = ({ at }: RecordedEvent, ahead: readonly RecordedEvent[]): Fact[] =>
  ahead.filter((other) => other.at === at).flatMap(({ facts }) => facts.map(({ fact }) => fact))

/** Whether an event drops a message, and the next thing done at that instant is a cut or the sender's crash. */
export function isDropBeforeFault(event: RecordedEvent, ahead: readonly RecordedEvent[]): boolean {
  const drop = findRecord(event.facts, 'MessageLost')?.fact
  if (drop === undefined || !isDrop(drop)) return false
  const next = listSimultaneousFacts(event, ahead).find((fact) => !isDrop(fact))
  if (next?.kind === 'ServerCrashed') return next.server === drop.from
  return next?.kind === 'LinkCut' || next?.kind === 'Partitioned' || next?.kind === 'Isolated'
}

/** Whether an event speeds up a request for a vote, so that its voter then has to refuse a rival, as in a planned split vote. */
export function isRaceForVote(event: RecordedEvent, ahead: readonly RecordedEvent[]): boolean {
  const request = findRecord(event.facts, 'MessageExpedited')?.fact
  if (request?.message !== 'RequestVote' || request.by === undefined) return false
  const refusal = ahead
    .map(({ facts }) => findRecord(facts, 'VoteRefused')?.fact)
    .find((fact) => fact?.server === request.to && fact.why.kind === 'AlreadyVoted')
  return refusal?.why.kind === 'AlreadyVoted' && refusal.why.votedFor === request.from
}

/**
 * Whether an event sends dropped entries again, only to have them dropped at once, and their sender goes on to crash.
 * That is how a plan keeps a write from some followers while it waits for the others.
 */
export function resendsInVain(event: RecordedEvent, ahead: readonly RecordedEvent[]): boolean {
  const resend = event.facts.find(({ fact }) => makesUpForDrop(fact))?.fact
  return (
    (resend?.kind === 'EntriesSent' || resend?.kind === 'HeartbeatsSent') &&
    listSimultaneousFacts(event, ahead).some(isDrop) &&
    ahead.some(({ facts }) => findRecord(facts, 'ServerCrashed')?.fact.server === resend.server)
  )
}

/** Whether a fact reports a drop, or a retry that makes up for one. */
export const isAboutDrop = (fact: Fact): boolean => isDrop(fact) || makesUpForDrop(fact)

/**
 * Whether a leader crashes between appending an entry and sending it. The simulation does both in one event, so a
 * script imitates such a crash by dropping all the requests and crashing the leader at that instant.
 */
export function crashesBeforeSending(event: RecordedEvent, ahead: readonly RecordedEvent[]): boolean {
  const later = listSimultaneousFacts(event, ahead)
  const sendings = event.facts.flatMap(({ fact }) => (fact.kind === 'EntriesSent' ? fact : []))
  return (
    later.some((fact) => fact.kind === 'ServerCrashed' && fact.server === sendings[0]?.server) &&
    sendings.every(({ server, to }) =>
      later.some((fact) => fact.kind === 'MessageLost' && fact.from === server && fact.to === to),
    )
  )
}

/** Whether a fact says what became of one of the user's actions. Its beat is told, however routine it is otherwise. */
export const isActionOutcome = (record: FactRecord): boolean =>
  findCategory([record])?.topic === 'actionOutcome'
