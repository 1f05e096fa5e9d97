// How long captions stay. This never sees a sentence, so the schedule is the same in every language.

import { sum } from 'd3-array'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { isEssentialFact, type KeyEventSubject, type KeyEventTopic } from './key-event-topics.ts'
import type { Stage } from './stages.ts'

/** The least viewing time from the start of one group of key events to the start of the next. */
export const MIN_SUBJECT_MS = 2000
/** The viewing time for one short sentence, or for one item of a list of settings. */
const SENTENCE_MS = 1800
/** No caption keeps the next one waiting for longer. */
export const MAX_READING_MS = 6000

/**
 * The viewing time that the usual caption of a topic takes to read, at 20 English characters a second. Any other topic
 * gets `MIN_SUBJECT_MS`. `reading-times.test.ts` reads the captions of common runs at that speed.
 */
const READING_MS: Readonly<Partial<Record<KeyEventTopic, number>>> = {
  serverFault: 3100,
  environment: 3100,
  stepDown: 2700,
  erasure: 3600,
  newLeader: 2800,
  splitVote: 3000,
  timeout: 2900,
  preVote: 3400,
  configuration: 3500,
  transfer: 3000,
  commit: 2800,
  catchUp: 2400,
  commitHeld: 3400,
  append: 3300,
  voteRefused: 2600,
  voteGranted: 2550,
  concession: 2800,
  preVoteAbandoned: 2600,
  retry: 2800,
  resend: 3300,
  reply: 2600,
}

/** The same for the stages that have a caption of their own. */
const STAGE_READING_MS: Readonly<Partial<Record<Stage, number>>> = {
  append: 2700,
  send: 3700,
  store: 3700,
  commit: 4900,
  learn: 4800,
  reject: 4800,
  backUp: 5000,
  match: 3800,
  delete: 4000,
  copy: 2600,
  apply: 3700,
}

/** Returns the viewing time that the caption of a key event needs, in milliseconds, given all the facts of the event. */
export function estimateReadingMs({ topic, stage }: KeyEventSubject, facts: readonly FactRecord[]): number {
  const stageMs = stage && STAGE_READING_MS[stage]
  if (stageMs !== undefined) {
    const hasMoreToTell = facts.some(({ fact }) => fact.kind === 'CommandLost' || 'wasOnMajority' in fact)
    return hasMoreToTell ? MAX_READING_MS : stageMs
  }
  // Facts of one kind share a sentence, and so do an erasure and the catch-up that it is part of.
  const byKind = new Map(facts.map(({ fact }) => [fact.kind, fact]))
  if (byKind.has('EntriesErased')) byKind.delete('EntriesAppended')
  const sentencesMs = SENTENCE_MS * sum(byKind.values(), countSentences)
  return Math.min(MAX_READING_MS, Math.max(READING_MS[topic] ?? MIN_SUBJECT_MS, sentencesMs))
}

/** Returns how many sentences a fact adds to its caption, whatever else happens with it. */
function countSentences(fact: Fact): number {
  if (fact.kind === 'SettingsChanged') return 1 + Object.keys(fact.settings).length
  if (fact.kind === 'LinkChanged') return 4
  if (fact.kind === 'VoteSplit') return 2
  if ('wasOnMajority' in fact) return 3
  return isEssentialFact(fact) ? 1 : 0
}
