// The arguments that need no diagram, only this run's entries and terms.

import { dequal } from 'dequal'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { remark } from '#content/narration/facts/claim.ts'
import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { MAX_NAMED_COMMANDS, nameEntries, nameRange } from '../beats/name-entries.ts'
import { canBeElectedBy, getServer, hasEntryFromLaterTerm } from '../subject/conditions.ts'
import { type Arguer, nameEntry, type Situation, say } from './argument.ts'
import { findEntryTerm, findOvertakenRequest, findReappliedIndex, hasEntry } from './evidence.ts'

/**
 * Argues that a voter rightly refuses a candidate whose log is behind, because that log lacks its last entry (§5.4.1).
 */
export const argueRefusal: Arguer = ({ records, claims, frame }) => {
  const [refusal] = records.flatMap(({ fact }) =>
    (fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused') && fact.why.kind === 'LogBehind'
      ? { voter: fact.server, candidate: fact.candidate, ...fact.why.voterLast }
      : [],
  )
  if (refusal === undefined) return null
  const { voter, candidate, index, term } = refusal
  // The logs may have changed while the request was under way.
  const [has, candidateHas] = [voter, candidate].map((id) => hasEntry(getServer(frame, id), refusal))
  if (has !== true || candidateHas !== false) return null
  const values = { ...nameEntry(voter, index, frame), voter, candidate, term }
  return {
    claims: [
      say('candidateLacksEntry', values),
      say('candidateCouldErase', values),
      claims.some(({ id }) => id === 'ruleProtectsEntry')
        ? remark(
            'A committed entry is on a majority, so a candidate without it cannot find enough votes elsewhere.',
          )
        : remark('A voter cannot always tell which entries are committed, so it takes no chances.'),
    ],
    evidence: { servers: [voter, candidate], index },
  }
}

export const argueDeletion: Arguer = ({ records, frame }) => {
  const deletion = findRecord(records, 'EntriesErased')?.fact
  if (deletion === undefined || deletion.leaderTerm === null) return null
  const { server, leader, first, ownTerm: term, leaderTerm, removed = [] } = deletion
  // A delayed request can delete an entry that the leader of a later term commits without this follower.
  const { currentTerm } = getServer(frame, server)
  if (hasEntryFromLaterTerm(frame, currentTerm)) return null
  const values = { ...nameRange(removed, { first, last: first }, frame), server, leader, term, leaderTerm }
  return {
    claims: [say('hadConflictingEntry', values), say('deletionBreaksNoPromise', values)],
    evidence: { servers: [server, leader], index: first },
  }
}

export const argueLostWrite: Arguer = (situation) => {
  const losses = listNamedLosses(situation)
  const [first] = losses
  const leader = currentLeader(situation.frame.servers)
  if (!first || !leader || leader.currentTerm <= first.term || losses.length > MAX_NAMED_COMMANDS) return null
  const { client, term: oldTerm, index } = first
  if (losses.some((loss) => loss.hasOtherAttempt || loss.term !== oldTerm || loss.client !== client))
    return null
  const commands = losses.map(({ command }) => command)
  const values = {
    commands,
    count: commands.length,
    client,
    oldTerm,
    leader: leader.id,
    term: leader.currentTerm,
  }
  return {
    claims: [say('wasNeverCommitted', values), say('wonWithoutIt', values), say('wasNeverPromised', values)],
    evidence: { servers: [leader.id], index },
  }
}

/** Lists the losses of a beat, or those of the commands that a status calls lost. */
function listNamedLosses({ records, facts, claims }: Situation): FactOfKind<'CommandLost'>[] {
  const listLosses = (among: readonly FactRecord[]) =>
    among.flatMap(({ fact }) => (fact.kind === 'CommandLost' ? fact : []))
  const commands = claims.find(({ id }) => id === 'lostWithoutReply')?.values.commands
  if (commands === undefined) return listLosses(records)
  const all = listLosses(facts)
  return commands.flatMap((command) => all.findLast((loss) => dequal(loss.command, command)) ?? [])
}

/** Argues that a late request deletes nothing, although it ends before the follower's log does (§5.3). */
export const argueLateRequest: Arguer = ({ records, frame }) => {
  const [request] = records.flatMap((record) => findOvertakenRequest(record, frame) ?? [])
  if (request === undefined) return null
  const { id: server, lastIndex: index } = getServer(frame, request.to)
  const values = { ...nameEntry(server, index, frame), server, leader: request.from }
  return {
    claims: [say('hasLaterEntry', values), say('keepsLaterEntry', values)],
    evidence: { servers: [server], index },
  }
}

/** Argues why a leader steps down, whether or not the later term has a winner (§5.1). */
export const argueStepDown: Arguer = ({ records, facts, frame }) => {
  const [adoption] = records.flatMap(({ fact }) =>
    fact.kind === 'TermAdopted' && fact.role === 'leader' ? fact : [],
  )
  if (adoption === undefined) return null
  const { server, from: sender, term, oldTerm } = adoption
  const [candidate] = facts.flatMap(({ fact }) =>
    fact.kind === 'BecameCandidate' && fact.why === 'Transfer' && fact.term === oldTerm + 1
      ? fact.server
      : [],
  )
  if (candidate !== undefined && term === oldTerm + 1)
    return { claims: [say('handsOver', { server, candidate })], evidence: { servers: [server, candidate] } }
  const winner = frame.servers.find(({ role, currentTerm }) => role === 'leader' && currentTerm === term)
  const values = { server, sender, term, oldTerm, ...(winner && { leader: winner.id }) }
  return {
    claims: winner
      ? [say('successorHasMajority', values), say('couldCommitNothingNew', values)]
      : [say('doesNotAwaitWinner', values), say('givesWayInCase', values)],
    evidence: { servers: [server, winner?.id ?? sender] },
  }
}

/** Argues why a leader cannot commit an older entry yet (Figure 8). Names a server that could overwrite it, if any. */
export const argueOlderEntry: Arguer = ({ records, frame }) => {
  const held = findRecord(records, 'CommitHeld')?.fact
  const leader = held ? getServer(frame, held.server) : currentLeader(frame.servers)
  if (leader?.role !== 'leader') return null
  const index = held?.index ?? leader.lastIndex
  const oldTerm = findEntryTerm(leader, index)
  if (oldTerm === undefined || oldTerm >= leader.currentTerm || index <= frame.highestCommitIndex) return null
  const values = {
    ...nameEntry(leader.id, index, frame),
    leader: leader.id,
    term: leader.currentTerm,
    oldTerm,
  }
  const rival = frame.servers.find(
    (server) =>
      server.lastTerm > oldTerm &&
      hasEntry(server, { index, term: oldTerm }) === false &&
      canBeElectedBy(server, frame.servers),
  )
  return {
    claims: [
      say('entryIsOlder', values),
      rival
        ? say('rivalCouldOverwrite', { ...values, other: rival.id, entryTerm: rival.lastTerm })
        : remark(
            'Even if a majority stores it, a log that ends in a later term could win and overwrite it, and a leader cannot see whether one exists.',
          ),
      say('ownEntryWillCommitIt', values),
    ],
    evidence: { servers: rival ? [leader.id, rival.id] : [leader.id], index },
  }
}

export const argueReplay: Arguer = ({ records, facts, frame }) => {
  for (const record of records) {
    const last = findReappliedIndex(record, facts)
    if (last === null || record.fact.kind !== 'CommitLearned') continue
    const { server, first } = record.fact
    const values = { ...nameEntries({ server, first, last }, frame), server }
    return {
      claims: [
        say('appliedBeforeCrash', values),
        say('rebuildsFromLog', values),
        remark('The rebuilt state has each command only once.'),
      ],
      evidence: { servers: [server], index: first },
    }
  }
  return null
}
