// Estimates how long a caption must stay on screen to be read, in milliseconds of playback at Auto speed.
// The estimate uses only the facts that an event has recorded, never the caption's text, so that playback
// has the same timing in every language.

import { sum } from 'd3-array'
import type { Stage } from '#analysis/episodes/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { isEssentialFact, type KeyEventCategory, type KeyEventTopic } from './key-event-topics.ts'

/** The least time from the start of one caption to the start of the next. */
export const MIN_CAPTION_MS = 2000
/** The time for one short sentence, or for one item of a list of settings. */
const SENTENCE_MS = 1800
/** No caption keeps the next one waiting for longer. */
export const MAX_READING_MS = 6000

/**
 * The time that the usual caption of a topic takes to read, at 20 English characters a second. Any other
 * topic gets `MIN_CAPTION_MS`. `reading-times.test.ts` checks the captions of common runs against that
 * speed.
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
  changeHeld: 3500,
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

/** The same for each stage. */
const STAGE_READING_MS: Readonly<Partial<Record<Stage, number>>> = {
  append: 2700,
  send: 3700,
  store: 3700,
  resend: 4500,
  commit: 4900,
  learn: 4800,
  request: 5000,
  reject: 4800,
  backUp: 5000,
  match: 3800,
  delete: 4500,
  copy: 2600,
  apply: 3700,
}

/** Returns the milliseconds that the caption of an event needs, given all the facts of the event. */
export function estimateReadingMs({ topic, stage }: KeyEventCategory, facts: readonly FactRecord[]): number {
  const stageMs = stage && STAGE_READING_MS[stage]
  if (stageMs !== undefined) {
    const hasLongCaption = facts.some(({ fact }) => fact.kind === 'CommandLost' || erasesMajorityEntry(fact))
    return hasLongCaption ? MAX_READING_MS : stageMs
  }
  // Facts of one kind share a sentence, and so do an erasure and the catch-up that it is part of.
  const byKind = new Map(facts.map(({ fact }) => [fact.kind, fact]))
  if (byKind.has('EntriesErased')) byKind.delete('EntriesAppended')
  const sentencesMs = SENTENCE_MS * sum(byKind.values(), countSentences)
  const usualMs = READING_MS[topic] ?? MIN_CAPTION_MS
  const neededMs = Math.max(usualMs, sentencesMs)
  return Math.min(MAX_READING_MS, neededMs)
}

/** Estimates how many short sentences a fact adds to its caption, whatever else happens in the same event. */
function countSentences(fact: Fact): number {
  if (fact.kind === 'SettingsChanged') return 1 + Object.keys(fact.settings).length
  if (fact.kind === 'LinkChanged') return 4
  if (fact.kind === 'VoteSplit') return 2
  if (erasesMajorityEntry(fact)) return 3
  return isEssentialFact(fact) ? 1 : 0
}

/** Whether a fact reports the erasure of an uncommitted entry that a majority had stored (Figure 8). */
const erasesMajorityEntry = (fact: Fact): boolean => 'wasOnMajority' in fact
