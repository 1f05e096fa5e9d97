import { greatest, sum } from 'd3-array'
import { canServerReachQuorum, compareLogRecency, currentLeader } from '#analysis/queries/cluster.ts'
import { type Claim, remark } from '#content/narration/facts/claim.ts'
import { findFactSubject } from '#content/narration/facts/describe-fact.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { SIMULATION } from '#engine/client/run/capabilities.ts'
import type { Argument } from '../arguments/argument.ts'
import { findEntryTerm } from '../arguments/evidence.ts'
import { findCaptionSubject } from '../subject/caption-subject.ts'
import { type CommandRow, listClientPoints, listCommandRows } from './client.ts'
import { type Futures, listEntryPoints } from './entry.ts'
import {
  chooseFateReason,
  describeFate,
  type Entry,
  findCommittedTerm,
  findContents,
  findFate,
  holds,
} from './fate.ts'
import { listMessagePoints } from './message.ts'
import { listMissingEntryPoints } from './missing-entry.ts'
import { listServerPoints } from './server.ts'
import { describeInstall, listStateMachinePoints } from './state-machine.ts'
import { isSafe, type Point, type Points, point, say, toView, type View } from './view.ts'

/** The answer to "Why?" about something that the user has pointed at. */
export interface SubjectAnswer extends Partial<Pick<Argument, 'diagram' | 'evidence'>> {
  /** The headline, and the sentences that follow it. Never empty. */
  readonly claims: readonly Claim[]
  /** The general reason behind the headline. */
  readonly reason: ReasonId
  /** For a client, its commands that got no result. */
  readonly rows: readonly CommandRow[]
  /** An entry that the server has and that is not committed yet, for which futures can be searched. */
  readonly uncommitted?: Entry & { readonly mayBeLost: boolean }
}

const MAX_SENTENCES = 4
/** No further sentence begins after this many words of English, not counting the headline. */
const MAX_WORDS = 32

/**
 * Answers "Why?" about a subject at a moment, or returns `null` if the run has no such server or client then.
 * @param futures What a search has found for the answer's `uncommitted` entry, once it is done.
 */
export function explainSubject(
  moment: PlaybackMoment,
  subject: WhySubject,
  capabilities = SIMULATION,
  futures?: Futures,
): SubjectAnswer | null {
  const view = toView(moment, capabilities)
  if (subject.kind === 'message') return assemble(listMessagePoints(view, subject.message))
  if (subject.kind === 'client') {
    const client = view.frame.clients.find(({ id }) => id === subject.client)
    if (client === undefined) return null
    const rows = listCommandRows(view, client)
    const answer = assemble(listClientPoints(view, client, rows), { keepsLast: true })
    return answer && { ...answer, rows }
  }
  const server = view.frame.servers[subject.server - 1]
  if (server === undefined) return null
  if (subject.kind === 'entry') return explainPlace(view, subject, futures)
  if (subject.part === 'stateMachine') return assemble(listStateMachinePoints(view, server))
  const isWaiting = view.conformance === 'correct' && server.role !== 'leader'
  return assemble(listServerPoints(view, server), { keepsLast: isWaiting })
}

function explainPlace(
  view: View,
  subject: WhySubject & { kind: 'entry' },
  futures: Futures | undefined,
): SubjectAnswer | null {
  const { index } = subject
  const server = view.frame.servers[subject.server - 1]
  if (server === undefined) return null
  const term = subject.term ?? findEntryTerm(server, index) ?? findLikeliestTerm(view, index)
  const { snapshot } = server
  // A trace uses a snapshot to stand for the entries from before its first line, so do not describe it as one.
  if (view.conformance === 'unknown' && index <= (snapshot?.lastCompactedIndex ?? 0))
    return assemble([point('replication', remark('The trace does not show these entries.'))])
  if (
    snapshot !== null &&
    index <= snapshot.lastCompactedIndex &&
    (!isSafe(view) || term === findCommittedTerm(view, index))
  ) {
    const fate = term === undefined ? null : describeFate(view, { index, term })
    return assemble([
      point(
        'snapshot.take',
        say('isInSnapshot', { server: server.id, last: snapshot.lastCompactedIndex }),
        server.lastApplied > snapshot.lastIncludedIndex &&
          say('snapshotIsOlder', { server: server.id, last: snapshot.lastIncludedIndex }),
        describeInstall(view, server),
        fate,
      ),
    ])
  }
  if (term === undefined) {
    if (index <= server.lastIndex) return null
    const isUnused = view.frame.servers.every(({ lastIndex }) => lastIndex < index)
    const values = { server: server.id, index, contents: { first: index, last: index, commands: [] } }
    return assemble([point('leader.append', say(isUnused ? 'noLogHasIndex' : 'lacksEntryNow', values))])
  }
  const copy = server.entries.find((own) => own.index === index && own.term === term)
  const entry = { index, term, own: copy ?? findContents(view, { index, term }) }
  const isHeld = holds(view, server, entry)
  if (isHeld === undefined) return assemble([point(chooseFateReason(view, entry), describeFate(view, entry))])
  const answer = assemble(
    isHeld ? listEntryPoints(view, server, entry, futures) : listMissingEntryPoints(view, server, entry),
  )
  const fate = findFate(view, entry)
  const isUncommitted = fate === 'open' || fate === 'everywhere' || fate === 'onMajority'
  return answer && isHeld && isUncommitted && isSafe(view)
    ? { ...answer, uncommitted: { index, term, mayBeLost: fate === 'open' } }
    : answer
}

/** Returns the term of the entry that an empty place stands for: the committed one, or that of the best log. */
function findLikeliestTerm(view: View, index: number): number | undefined {
  const { servers } = view.frame
  if (isSafe(view) && index <= view.commitIndex) return findCommittedTerm(view, index)
  const leader = currentLeader(servers)
  const holders = servers.filter((server) => findEntryTerm(server, index) !== undefined)
  const best = holders.find((server) => server === leader) ?? greatest(holders, compareLogRecency)
  return best && findEntryTerm(best, index)
}

/**
 * Takes the first sentences of some points. The first point that has any gives the reason.
 * @param options.keepsLast Whether the last point is said in any case.
 */
function assemble(points: Points, { keepsLast = false } = {}): SubjectAnswer | null {
  const sentences = points.flatMap((source) =>
    source ? source.claims.flatMap((claim) => (claim ? { claim, source } : [])) : [],
  )
  const last = keepsLast && sentences.length > 1 ? sentences.splice(-1) : []
  const countWordsOf = (some: typeof sentences) => sum(some, ({ claim }) => countWords(claim))
  const fitting = sentences
    .slice(0, MAX_SENTENCES - last.length)
    .filter((_, i) => countWordsOf([...sentences.slice(1, i), ...last]) < MAX_WORDS)
  const shown = [...fitting, ...last]
  const sources: readonly Point[] = shown.map(({ source }) => source)
  if (sources[0] === undefined) return null
  const diagram = sources.find((source) => source.diagram)?.diagram
  const evidence = sources.find((source) => source.evidence)?.evidence
  return {
    claims: shown.map(({ claim }) => claim),
    reason: sources[0].reason,
    rows: [],
    ...(diagram && { diagram }),
    ...(evidence && { evidence }),
  }
}

/** Estimates a sentence's length. Each placeholder or choice of forms counts as one word. */
const countWords = ({ message }: Claim): number =>
  message.replaceAll(/\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}/g, '_').split(' ').length

/** Whether a moment's caption is about a subject, so that the caption's own answer comes first. */
export function isCaptionAbout(moment: PlaybackMoment, subject: WhySubject): boolean {
  const caption = findCaptionSubject(moment)
  if (
    caption === null ||
    caption.phase === 'past' ||
    caption.phase === 'stuck' ||
    !('fact' in caption.record)
  )
    return false
  const { fact, event } = caption.record
  switch (subject.kind) {
    case 'server':
      return subject.part === undefined && findFactSubject(fact) === subject.server
    case 'client':
      return findFactSubject(fact) === subject.client
    case 'message': {
      const { lastEvent } = moment.frame
      return (
        lastEvent?.event === event &&
        !!lastEvent.delivered &&
        isSameMessageId(lastEvent.delivered.id, subject.message)
      )
    }
    case 'entry': {
      const { first, last } = findChangedRange(fact) ?? { first: 0, last: -1 }
      return findFactSubject(fact) === subject.server && first <= subject.index && subject.index <= last
    }
  }
}

/** Returns the indexes of the entries that a fact appends, commits, applies or deletes. Sending one changes nothing. */
function findChangedRange(fact: Fact): { first: number; last: number } | null {
  if (fact.kind === 'EntriesSent') return null
  if ('first' in fact && 'last' in fact) return fact
  return 'index' in fact ? { first: fact.index, last: fact.index } : null
}

/** Whether a cluster has no leader that can commit, so that the questions about the whole cluster matter. */
export function isClusterStalled({ frame }: PlaybackMoment): boolean {
  const leader = currentLeader(frame.servers)
  return leader === null || !canServerReachQuorum(frame, leader)
}
