// The short version of a run, as for slides. It starts from the outline, leaves out what the next beat says better, and
// adds the rules that decided the outcomes while there is room.

import { dequal } from 'dequal'
import { findRecord } from '#core/simulation/history/records.ts'
import type { Beat } from './beat.ts'
import { findCommand } from './fact-fields.ts'
import { isFaultTopic, type Topic } from './topics.ts'

/** The topics that can explain how an outcome came about, the most telling first. */
const RULE_TOPICS: readonly Topic[] = [
  'bug',
  'splitVote',
  'voteRefused',
  'preVote',
  'snapshotSent',
  'snapshotTaken',
  'changeHeld',
  'read',
  'resend',
  'timeout',
]

/**
 * Picks the short version of a run. Returns its beats in order, in groups that can share a slide.
 * @param told The beats of the `main` level.
 * @param room Rules are added only up to this many groups.
 * @param hasEpilogue Whether something else will show how the run ends. Otherwise, its last beat must.
 */
export function pickShortVersion(told: readonly Beat[], room: number, hasEpilogue: boolean): Beat[][] {
  const picked = new Set([...listNeededBeats(told, hasEpilogue), ...listConsistencyCheck(told)])
  const groupPicked = () => groupCommits(told.filter((beat) => picked.has(beat)))
  let groups = groupPicked()
  for (const rule of listRules(told)) {
    picked.add(rule)
    const withRule = groupPicked()
    if (withRule.length > room) break
    groups = withRule
  }
  return groups
}

/** Lists the key beats that no other says better. Each filter judges a beat among those that the one before has kept. */
function listNeededBeats(told: readonly Beat[], hasEpilogue: boolean): Beat[] {
  return told
    .filter((beat) => isKeyBeat(beat) && !hasBetterOutcome(beat, told))
    .filter((beat, i, all) => !isSideCatchUp(beat, i, all))
    .filter((beat, i, all) => !isCatchUp(beat) || isCatchUpNeeded(i, all))
    .filter((beat, i, all) => addsToNeighbors(beat, i, all) || (beat === all.at(-1) && !hasEpilogue))
}

/** Whether a beat that Auto speed tells is something done to the cluster, an outcome, or a rule that always decides one. */
export function isKeyBeat({ level, topic, reason, stage, facts }: Beat): boolean {
  // A write's append and commit say more than its request and reply. A membership change has no such stages.
  if (topic === 'request' || topic === 'reply')
    return facts.some(({ fact }) => findCommand(fact)?.kind === 'ChangeMembers')
  const isNoOpCommit = topic === 'commit' && stage === undefined
  // That a candidate steps down or runs out of time follows from the next victory.
  if (isNoOpCommit || topic === 'concession' || topic === 'voteGranted' || topic === 'timeout') return false
  if (topic === 'voteRefused') return reason === 'LogBehind' && stage === 'vote'
  return (
    level === 'outline' ||
    topic === 'stepDown' ||
    topic === 'append' ||
    (stage === 'copy' && topic !== 'batch')
  )
}

/** That a client gives up is a write's outcome only if the run never shows whether it is committed or lost. */
function hasBetterOutcome({ topic, facts }: Beat, told: readonly Beat[]): boolean {
  if (topic !== 'gaveUp') return false
  const settled = told
    .flatMap((beat) => beat.facts)
    .flatMap(({ fact }): readonly unknown[] => {
      if (fact.kind === 'CommandLost') return [fact.command]
      return fact.kind === 'Committed' ? (fact.commands ?? []) : []
    })
  return facts.every(
    ({ fact }) => fact.kind === 'ClientGaveUp' && settled.some((command) => dequal(command, fact.command)),
  )
}

/** Lists the beat that shows how the first conflict is found: the last check that fails on a term, or else the one that passes. */
function listConsistencyCheck(told: readonly Beat[]): Beat[] {
  const deletion = told.find(({ stage }) => stage === 'delete')
  if (deletion === undefined) return []
  const before = told.slice(0, told.indexOf(deletion)).filter(({ repair }) => repair === deletion.repair)
  const check =
    before.findLast(({ facts }) => findRecord(facts, 'AppendRefused')?.fact.why.kind === 'TermDiffers') ??
    before.findLast(({ stage }) => stage === 'match' || stage === 'reject')
  return check === undefined ? [] : [check]
}

const isFault = (beat: Beat | undefined): boolean => beat !== undefined && isFaultTopic(beat.topic)

/** Whether a key beat ends a repair. The followed repair ends with its `copy` stage, whose topic is just `stage`. */
const isCatchUp = ({ topic }: Beat): boolean => topic === 'catchUp' || topic === 'stage'

/** Lists the beats before the one at an index since the latest fault, and those after it until the next. */
function listBetweenFaults(i: number, all: readonly Beat[]): [sinceFault: Beat[], untilFault: Beat[]] {
  const [earlier, later] = [all.slice(0, i), all.slice(i + 1)]
  return [
    earlier.slice(earlier.findLastIndex(isFault) + 1),
    later.slice(0, later.some(isFault) ? later.findIndex(isFault) : undefined),
  ]
}

/** Of several catch-ups, the one that the story follows stands for the others. */
function isSideCatchUp(beat: Beat, i: number, all: readonly Beat[]): boolean {
  const others = listBetweenFaults(i, all).flat()
  return isCatchUp(beat) && !beat.repair && others.some((other) => isCatchUp(other) && other.repair)
}

/**
 * Whether the catch-up at an index gets a slide. It does as the outcome of a fault's end or of a lost message, or as the
 * last thing before a fault or the run's end.
 */
function isCatchUpNeeded(i: number, all: readonly Beat[]): boolean {
  const followsFault = isFault(all[i - 1]) || all.slice(0, i).some(({ topic }) => topic === 'messageFault')
  const isLastChange = all.slice(i + 1).every(({ topic }) => topic === 'commitHeld')
  return followsFault || isLastChange || isFault(all[i + 1])
}

/** Whether a beat says something that those around it do not. An append does not, for example, if its commit is next. */
function addsToNeighbors({ topic, reason }: Beat, i: number, all: readonly Beat[]): boolean {
  const later = all.slice(i + 1)
  const [next] = later
  const [sinceFault, untilFault] = listBetweenFaults(i, all)
  switch (topic) {
    case 'defeat':
      return all[i - 1]?.topic !== topic && !untilFault.some(isVictory)
    case 'append':
      // The last of several stuck writes shows them all.
      if (next?.topic === 'stuckWrite') return false
      return reason === 'NoMajority' ? next?.reason !== reason : next?.topic !== 'commit'
    case 'commitHeld':
      return next?.topic !== topic && later.some(commitsOlderEntries)
    case 'splitVote': {
      // In a run with faults, a split vote is only a delay if the run goes on after the victory.
      const isOnlyDelay = all.some(isFault) && later.slice(0, -1).some(isVictory)
      return next?.topic !== topic && !isOnlyDelay
    }
    case 'erasure':
      return !sinceFault.some((beat) => beat.topic === topic)
    default:
      return true
  }
}

const isVictory = ({ topic }: Beat): boolean => topic === 'newLeader'

const commitsOlderEntries = ({ stage, facts }: Beat): boolean =>
  stage === 'commit' && Boolean(findRecord(facts, 'Committed')?.fact.oldTermEntryCount)

/**
 * Lists the beats that get a slide if there is room, the most useful first: the first beat of each of `RULE_TOPICS`,
 * and then any election that follows a split vote, and any entries that arrive despite a fault. The first election
 * only sets the scene, so its beats are left out, and so is the run's last beat.
 */
function listRules(all: readonly Beat[]): Beat[] {
  const told = all.slice(all.findIndex(isVictory) + 1, -1)
  const consequences = told.filter(
    ({ topic, stage }, i) =>
      (topic === 'timeout' && told[i - 1]?.topic === 'splitVote') ||
      (stage === 'store' && isFault(told[i - 1])),
  )
  return [...RULE_TOPICS.flatMap((rule) => told.find(({ topic }) => topic === rule) ?? []), ...consequences]
}

/** Puts commits that follow each other into one group, unless there is more to say about one. Any other beat is alone. */
function groupCommits(beats: readonly Beat[]): Beat[][] {
  const isPlainCommit = (beat: Beat | undefined) =>
    beat?.stage === 'commit' &&
    !commitsOlderEntries(beat) &&
    beat.facts.every(
      ({ fact }) =>
        fact.kind !== 'CommandDuplicated' &&
        fact.kind !== 'CommandLost' &&
        (fact.kind !== 'Committed' || fact.commands),
    )
  const groups: Beat[][] = []
  for (const [i, beat] of beats.entries())
    if (isPlainCommit(beat) && isPlainCommit(beats[i - 1])) groups.at(-1)?.push(beat)
    else groups.push([beat])
  return groups
}
