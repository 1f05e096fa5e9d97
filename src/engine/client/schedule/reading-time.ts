// Estimates how long a caption must stay on screen to be read, in milliseconds of playback at Auto speed.
// The estimate uses only the facts that an event has recorded, never the caption's text, so that playback
// has the same timing in every language.

import { sum } from 'd3-array'
import type { Beat } from '#analysis/story/beat.ts'
import { isEssentialFact, isUserCommandMilestone, type Topic } from '#analysis/story/topics.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/** The least time from the start of one caption to the start of the next. */
export const MIN_CAPTION_MS = 2000
/** The time for one short sentence, or for one item of a list of settings. */
const SENTENCE_MS = 1800
/** No caption keeps the next one waiting for longer. */
export const MAX_READING_MS = 6000
/** A caption gives way to the cluster's status only if that can stay this long. */
export const STATUS_READING_MS = 4000

/**
 * The time that the usual caption of a topic takes to read, at 20 English characters a second. Any other
 * topic gets `MIN_CAPTION_MS`. `reading-times.test.ts` checks the captions of common runs against that
 * speed.
 */
const READING_MS: Readonly<Partial<Record<Topic, number>>> = {
  serverFault: 3100,
  environment: 3100,
  stepDown: 3100,
  erasure: 3600,
  newLeader: 2900,
  splitVote: 3000,
  timeout: 2950,
  preVote: 3400,
  configuration: 3500,
  changeHeld: 3500,
  transfer: 3000,
  commit: 2800,
  catchUp: 2400,
  commitHeld: 3400,
  append: 3300,
  voteRefused: 2800,
  voteGranted: 2650,
  concession: 2800,
  preVoteAbandoned: 2600,
  retry: 2800,
  resend: 3300,
  reply: 2600,
  actionOutcome: 3400,
  lostRequest: 3000,
  snapshotTaken: 2800,
  snapshotSent: 3300,
  snapshotInstalled: 3300,
  staleTerm: 2200,
}

/** The time that the usual caption of a stage takes to read. It takes precedence over the time of its topic. */
const STAGE_READING_MS: Readonly<Partial<Record<Stage, number>>> = {
  timeOut: 3800,
  campaign: 4500,
  newTerm: 4200,
  compare: 5600,
  outcome: 4800,
  announce: 3600,
  append: 2700,
  send: 3700,
  store: 3000,
  resend: 4500,
  commit: 4900,
  learn: 4200,
  request: 5000,
  reject: 4800,
  backUp: 5000,
  match: 3800,
  delete: 4500,
  copy: 2600,
  apply: 3700,
  stuck: 5600,
}

/** What one more name adds to a sentence. */
const NAME_MS = { command: 300, server: 200 } as const
/** A list of more commands than this is shortened, and so takes no longer to read. */
const MAX_NAMED_COMMANDS = 5
/** A commit's caption is shorter once its guarantee has been read, or if it is a summary, which has no count. */
const SHORT_COMMIT_SAVING_MS = 1700

/** Returns the milliseconds that a beat's caption needs, given the beats that were told before it. */
export function estimateReadingMs(beat: Beat, earlier: readonly Beat[]): number {
  const savedMs = isShortCommit(beat, earlier) ? SHORT_COMMIT_SAVING_MS : 0
  return Math.min(MAX_READING_MS, estimateUsualMs(beat) + estimateExtraNamesMs(beat) - savedMs)
}

/** Returns the time for the commands and servers that a caption names after the first of each. */
function estimateExtraNamesMs(beat: Beat): number {
  const commandCount = Math.min(MAX_NAMED_COMMANDS, countCommands(beat))
  const servers = new Set(
    beat.facts.flatMap(({ fact }) => (fact.kind === beat.kind && 'server' in fact ? [fact.server] : [])),
  )
  return NAME_MS.command * Math.max(0, commandCount - 1) + NAME_MS.server * Math.max(0, servers.size - 1)
}

function isShortCommit(beat: Beat, earlier: readonly Beat[]): boolean {
  if (beat.stage === 'commit' && beat.isSummary) return true
  return isSingleCommit(beat) && earlier.some(isSingleCommit)
}

const isSingleCommit = (beat: Beat): boolean => beat.stage === 'commit' && countCommands(beat) <= 1

const countCommands = ({ kind, facts }: Beat): number =>
  sum(facts, ({ fact }) => {
    if (fact.kind !== kind || !isUserCommandMilestone(fact)) return 0
    return fact.kind === 'Committed' ? fact.commands?.length : 1
  })

function estimateUsualMs({ topic, stage, reason, facts }: Beat): number {
  if (stage !== undefined && (reason === 'LogBehind' || topic === 'splitVote')) return MAX_READING_MS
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
  // These add to the usual caption, or make its second sentence longer.
  const arrivalMs = topic !== 'actionOutcome' && byKind.has('MessageArrived') ? SENTENCE_MS : 0
  const refusalMs = reason === 'DespiteRefusal' ? SENTENCE_MS / 4 : 0
  return Math.max(usualMs + arrivalMs + refusalMs, sentencesMs)
}

/** Estimates how many short sentences a fact adds to its caption, whatever else happens in the same event. */
function countSentences(fact: Fact): number {
  if (fact.kind === 'SettingsChanged') return 1 + Object.keys(fact.settings).length
  if (fact.kind === 'LinkChanged') return 4
  if (fact.kind === 'CommitHeld' && fact.alreadyCommitted) return 2.5
  if (fact.kind === 'VoteSplit') return 2
  if (erasesMajorityEntry(fact)) return 3
  return isEssentialFact(fact) ? 1 : 0
}

/** Whether a fact reports the erasure of an uncommitted entry that a majority had stored (Figure 8). */
const erasesMajorityEntry = (fact: Fact): boolean => 'wasOnMajority' in fact
