// In a contested election, votes and refusals cross on the ring, and a red refusal draws the eye more than a green vote.
// So the ring reads from the beat which ballots the caption names. Those stand out, and the others recede.

import { least } from 'd3-array'
import type { Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { RecordOf } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { TimedBeat } from '#engine/client/schedule/telling.ts'

/** A server's answer to a request for its vote or pre-vote. */
type Ballot = RecordOf<'VoteGranted' | 'VoteRefused' | 'PreVoteGranted' | 'PreVoteRefused'>

type Kinded = Pick<Fact, 'kind'>

/** Whether a fact, or a beat's main fact, grants a vote or a pre-vote. */
export const isGrant = ({ kind }: Kinded): boolean => kind === 'VoteGranted' || kind === 'PreVoteGranted'

/** Whether a fact, or a beat's main fact, refuses a vote or a pre-vote. */
export const isRefusal = ({ kind }: Kinded): boolean => kind === 'VoteRefused' || kind === 'PreVoteRefused'

/**
 * Returns the beat that the picture has turned to, or `null` once the caption has moved on to something else. It does
 * not turn from a vote early, since the next ballots may go the other way.
 */
export function findBeatInView({ beatsInView: [latest], beat, phase }: PlaybackMoment): TimedBeat | null {
  if (latest === undefined || phase === 'event') return null
  if (phase === 'past') return latest === beat ? null : latest
  return listNamedBallots(beat).length > 0 ? beat : latest
}

/**
 * Lists the ballots that a beat's caption names: its votes, or its refusals if it has no votes. Some may be yet to
 * come. The list is empty for a beat about anything else.
 */
export function listNamedBallots(beat: TimedBeat | null): Ballot[] {
  if (beat === null || beat.stage === 'compare' || !(isGrant(beat) || isRefusal(beat))) return []
  const isKind = beat.facts.some(({ fact }) => isGrant(fact)) ? isGrant : isRefusal
  const ballots = beat.facts.filter((record): record is Ballot => isKind(record.fact))
  // Outside a stage, a caption about refusals or pre-votes names only one candidate.
  if (beat.stage === 'vote' || beat.kind === 'VoteGranted') return ballots
  return ballots.filter(({ fact }) => fact.candidate === ballots[0]?.fact.candidate)
}

/** Picks the messages that carry some ballots. A voter's repeated or duplicated answer counts once. */
export function pickCarriers(
  flights: readonly InFlightMessage[],
  ballots: readonly Ballot[],
): InFlightMessage[] {
  return ballots.flatMap(
    ({ fact }) =>
      least(
        flights.filter(({ message }) => isAnswer(message, fact)),
        ({ serial }) => serial,
      ) ?? [],
  )
}

/** An answer may wait for a disk write, so the event that sends it does not identify it. */
function isAnswer(message: Message, fact: Ballot['fact']): boolean {
  const kind =
    fact.kind === 'VoteGranted' || fact.kind === 'VoteRefused' ? 'RequestVoteReply' : 'PreVoteReply'
  return (
    message.kind === kind &&
    message.from === fact.server &&
    message.to === fact.candidate &&
    message.requestTerm === fact.term &&
    message.voteGranted === isGrant(fact)
  )
}
