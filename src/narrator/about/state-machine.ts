import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { type Claim, remark } from '#content/narration/facts/claim.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findEntryTerm } from '../arguments/evidence.ts'
import { explainUnknownCommit } from './entry.ts'
import { findCommittedTerm, holds, nameEntry } from './fate.ts'
import { findLast, type Point, type Points, point, say, type View } from './view.ts'

/** Says how far a server's state machine has got, and what a read from it would give. */
export function listStateMachinePoints(view: View, server: ServerViewModel): Points {
  const { id, state, role, lastApplied } = server
  if (view.conformance !== 'correct')
    return [point('server.apply', say('stateHasApplied', { server: id, count: lastApplied }))]
  if (state === 'down') return [point('replay', say('stateWasErased', { server: id }))]
  const { reads, followerReads } = view.frame.settings
  const isUnchecked = role === 'leader' ? reads === 'local' : followerReads === 'stale'
  const isCutOff = role === 'leader' && !isUnchecked && !canServerReachQuorum(view.frame, server)
  return [
    isRebuilding(view, server) && point('replay', say('stateIsRebuilt', { server: id })),
    describeProgress(view, server),
    point('snapshot.send', describeInstall(view, server)),
    point(
      'read',
      isUnchecked
        ? say('readsUnchecked', { server: id })
        : remark(
            'Reading a state machine directly could give an old value, so a read is answered only with evidence from a majority.',
          ),
      isCutOff && say('cannotTellCut', { server: id }),
    ),
  ]
}

/** Whether a server has yet to apply again what it had applied before a crash. */
const isRebuilding = (view: View, { id, lastApplied, commitIndex }: ServerViewModel): boolean =>
  findLast(view, ['ServerCrashed'], (fact) => fact.server === id) !== undefined &&
  findLast(view, ['Committed', 'CommitLearned'], (fact) => fact.server === id && fact.last > lastApplied) !==
    undefined &&
  commitIndex === lastApplied

function describeProgress(view: View, server: ServerViewModel): Point {
  const { id, lastApplied, lastIndex } = server
  const index = lastApplied + 1
  const committedTerm = index <= view.commitIndex ? findCommittedTerm(view, index) : undefined
  const hasEntry = committedTerm ? holds(view, server, { index, term: committedTerm }) : undefined
  if (committedTerm && hasEntry !== undefined && index > server.commitIndex)
    return point(
      'read',
      say('stateIsStale', { ...nameEntry(view, { index, term: committedTerm }), server: id, hasEntry }),
      index < view.commitIndex &&
        say('stateLagsBy', { server: id, count: lastApplied, total: view.commitIndex }),
      ...(hasEntry ? explainUnknownCommit(view, server, { index, term: committedTerm }).claims.slice(1) : []),
    )
  const awaitsCommit = index <= lastIndex && index > server.commitIndex
  const term = findEntryTerm(server, index)
  if (awaitsCommit && term)
    return point(
      'server.apply',
      say('stateAwaitsCommit', { ...nameEntry(view, { index, term }), server: id }),
    )
  if (index <= view.commitIndex)
    return point('server.apply', say('stateHasApplied', { server: id, count: lastApplied }))
  return point('server.apply', say(lastApplied === 0 ? 'stateIsEmpty' : 'stateIsCurrent', { server: id }))
}

/** Says that a server's snapshot is one that a leader sent. */
export function describeInstall(view: View, { id: server, snapshot }: ServerViewModel): Claim | null {
  const fact = findLast(view, ['SnapshotInstalled'], (fact) => fact.server === server)?.fact
  return fact && fact.lastIncludedIndex === snapshot?.lastIncludedIndex
    ? say('snapshotWasSent', { server, leader: fact.leader, last: fact.lastIncludedIndex })
    : null
}
