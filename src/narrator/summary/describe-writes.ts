// How far each entry got in a part of a run, and what was committed or erased.

import { bisectRight, greatest, groups, max, sort } from 'd3-array'
import { canServerReachQuorum, runningLeaders } from '#analysis/queries/cluster.ts'
import { findLeaderHost } from '#analysis/queries/world.ts'
import { logIndex, MANUAL_CLIENT_ID, type ServerId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand, isKeyValueWrite } from '#core/raft/model/commands.ts'
import { hasQuorum, listLearners } from '#core/raft/model/configuration.ts'
import { entriesBetween } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { type EntryLife, holds, isCommittedBy, type LogChange } from './entry-lives.ts'
import { AT_END, type Line, line, type PartView, sortIds } from './line.ts'
import { listFacts, within } from './parts.ts'

/** Entries that fare in more different ways than this share one sentence, which names no servers. */
const MAX_GROUPS = 2

const isWrite = ({ entry }: EntryLife): boolean => isKeyValueWrite(entry.command)
const isWorthTelling = (life: EntryLife): boolean =>
  isKeyValueCommand(life.entry.command) || life.entry.command.kind === 'Configuration'
const listLives = (changes: readonly LogChange[]): EntryLife[] => [
  ...new Set(changes.map(({ life }) => life)),
]
const lastEventOf = (changes: readonly LogChange[]): number => max(changes, ({ event }) => event) ?? AT_END

/** Lists what could be said of a part's entries. */
export function describeWrites(view: PartView, headingTerm: Term | null): Line[] {
  const changes = within(view.account.lives.changes, view.part)
  const ofKind = (kind: LogChange['kind']) => changes.filter((change) => change.kind === kind)
  const added = ofKind('added').filter(({ life }) => isWorthTelling(life))
  return [
    ...describeRemovals(view, 'erased', ofKind('erased')),
    ...describeRemovals(view, 'lost', ofKind('lost')),
    ...describeUncommitted(view, added),
    ...divideCommits(view, ofKind('committed')).flatMap((commits) =>
      describeCommits(view, commits, headingTerm),
    ),
    ...describeMembers(ofKind('committed')),
    ...describeCatchingUp(view, added),
    ...describeAnswers(view),
    ...describeWaitForOwnEntry(view),
  ]
}

/** Lists the servers that have had an entry by the part's end. */
const listHolders = ({ part }: PartView, { gotIn }: EntryLife): ServerId[] =>
  sortIds([...gotIn].flatMap(([server, event]) => (event < part.to.eventCount ? server : [])))

function describeRemovals({ name }: PartView, id: 'erased' | 'lost', removals: readonly LogChange[]): Line[] {
  const byLife = groups(removals, ({ life }) => life).map(([, own]) => own)
  const alike = groups(byLife, (own) => sortIds(own.map(({ server }) => server)).join()).map(([, all]) =>
    all.flat(),
  )
  const tell = (changes: readonly LogChange[], servers: readonly ServerId[]) =>
    line('needed', lastEventOf(changes), { id, entries: name(listLives(changes)), servers })
  if (alike.length > MAX_GROUPS) return [tell(removals, [])]
  return alike.map((changes) => tell(changes, sortIds(changes.map(({ server }) => server))))
}

function describeUncommitted(view: PartView, added: readonly LogChange[]): Line[] {
  const { part, world, facts, name } = view
  const open = added.filter(({ life }) => !isCommittedBy(life, part.to.eventCount))
  const held = listFacts(facts, 'CommitHeld')
  const leader = findLeaderHost(world.hosts)?.server
  const hadMajorityBefore = (life: EntryLife, event: number) => {
    // A leader without the entry may have other voters than those that the entry needs.
    const isOnLeader = leader !== undefined && holds(leader.log, life)
    const configuration = isOnLeader ? currentConfiguration(leader) : life.configuration
    return hasQuorum(configuration, (id) => (life.gotIn.get(id) ?? AT_END) < event)
  }
  const classify = (life: EntryLife) => {
    const { author, entry } = life
    const holders = listHolders(view, life)
    if (hadMajorityBefore(life, part.to.eventCount)) {
      const isHeld = held.some(
        ({ server, index, term, event }) =>
          !open.some((later) => later.life === life && later.server === server && later.event > event) &&
          entry.index <= index &&
          entry.term < term &&
          holds((world.hostOf(server) as Host).server.log, life),
      )
      return { id: 'reachesMajority', isHeld } as const
    }
    if (author === null) return { id: 'uncommitted' } as const
    const isUnderWay = runningLeaders(view.cluster.servers).some(
      (server) => server.id === author && (view.isLast || canServerReachQuorum(view.cluster, server)),
    )
    return {
      id: 'reachesMinority',
      server: author,
      servers: holders.filter((id) => id !== author),
      isUnderWay,
    } as const
  }
  const alike = groups(open, ({ life }) => JSON.stringify(classify(life))).map(([, changes]) => changes)
  if (alike.length > MAX_GROUPS + 1)
    return [line('major', lastEventOf(open), { id: 'uncommitted', entries: name(listLives(open)) })]
  return alike.map((changes) => {
    const lives = listLives(changes)
    const progress = classify(lives[0] as EntryLife)
    // Copies beyond the majority may come after a fault, which the entry would then seem to have got past.
    const needed = changes.filter(({ life, event }) => !hadMajorityBefore(life, event))
    const told = needed.length > 0 && !progress.isHeld ? needed : changes
    return line('needed', lastEventOf(told), { ...progress, entries: name(lives) })
  })
}

/**
 * Groups the commits between faults, victories and answers, so that they are told in order. If that makes too many
 * groups, returns one.
 */
function divideCommits({ account, part, facts }: PartView, commits: readonly LogChange[]): LogChange[][] {
  const answers = listFacts(facts, 'ClientAnswered').filter(({ client }) => client === MANUAL_CLIENT_ID)
  const others = [...within(account.faults, part), ...listFacts(facts, 'BecameLeader'), ...answers]
  const events = sort(others.map(({ event }) => event))
  const divided = groups(commits, ({ event }) => bisectRight(events, event)).map(([, own]) => own)
  const told = divided.filter((own) => own.some(({ life }) => isWrite(life)))
  return told.length > MAX_GROUPS + 1 ? [[...commits]] : told
}

function describeCommits(view: PartView, commits: readonly LogChange[], headingTerm: Term | null): Line[] {
  const { name, world, facts } = view
  const told = commits.filter(({ life }) => isWrite(life))
  if (told.length === 0) return []
  const event = lastEventOf(told)
  const lives = listLives(told)

  // A leader commits entries of earlier terms only along with one of its own (§5.4.2).
  const isOwn = ({ life }: LogChange) => life.entry.term === life.commit?.term
  const earlier = told.filter((commit) => !isOwn(commit))
  const carriers = commits.filter((commit) => isOwn(commit) && commit.event === earlier[0]?.event)
  if (carriers.length > 0 && earlier.every((commit) => commit.event === earlier[0]?.event)) {
    const toldCarriers = carriers.some(({ life }) => isWrite(life)) ? [] : carriers
    const entries = name(listLives([...toldCarriers, ...told.filter(isOwn)]))
    return [line('needed', event, { id: 'committedWith', entries, earlier: name(listLives(earlier)) })]
  }

  // Name the server that commits if it is not the heading's leader, who would otherwise seem to have done it.
  const { server } = told[0] as LogChange
  const isByOther = told.every(
    (commit) => commit.server === server && commit.life.commit?.term !== headingTerm,
  )
  if (isByOther) return [line('needed', event, { id: 'committedBy', server, entries: name(lives) })]

  const servers = listHolders(view, lives[0] as EntryLife)
  const isOnSome =
    servers.length < world.hosts.length &&
    listFacts(facts, 'SnapshotInstalled').length === 0 &&
    lives.every((life) => listHolders(view, life).join() === servers.join())
  const entries = name(lives)
  return [
    line('needed', event, isOnSome ? { id: 'committedOn', entries, servers } : { id: 'committed', entries }),
  ]
}

function describeMembers(commits: readonly LogChange[]): Line[] {
  const last = commits.findLast(({ life }) => life.entry.command.kind === 'Configuration')
  const command = last?.life.entry.command
  if (last === undefined || command?.kind !== 'Configuration') return []
  const { configuration } = command
  if (configuration.next !== null)
    return [
      line('needed', last.event, {
        id: 'jointConsensus',
        servers: configuration.voters,
        next: configuration.next,
      }),
    ]
  const learners = listLearners(configuration)
  return [line('needed', last.event, { id: 'membersChange', servers: configuration.voters, learners })]
}

function describeCatchingUp({ part, facts, name }: PartView, added: readonly LogChange[]): Line[] {
  const lines: Line[] = []
  const late = added.filter(({ life }) => isWrite(life) && isCommittedBy(life, part.from.eventCount))
  if (late.length > 0) {
    const servers = sortIds(late.map(({ server }) => server))
    lines.push(line('minor', lastEventOf(late), { id: 'catchUp', servers, entries: name(listLives(late)) }))
  }
  for (const [kind, id, weight] of [
    ['SnapshotInstalled', 'installSnapshot', 'major'],
    ['SnapshotTaken', 'takeSnapshot', 'minor'],
  ] as const) {
    const snapshots = listFacts(facts, kind)
    const servers = sortIds(snapshots.map(({ server }) => server))
    if (snapshots[0]) lines.push(line(weight, snapshots[0].event, { id, servers }))
  }
  return lines
}

/** A panel tells this many of the last answers to the user, and the last stale one to any client. */
const MAX_ANSWERS = 3

function describeAnswers({ facts }: PartView): Line[] {
  const all = listFacts(facts, 'ClientAnswered')
  const toUser = all.filter(({ client }) => client === MANUAL_CLIENT_ID).slice(-MAX_ANSWERS)
  const answers = [...new Set([...toUser, ...all.filter(({ stale }) => stale).slice(-1)])]
  const repeat = greatest(listFacts(facts, 'CommandDuplicated'), ({ hasSession }) => Number(!hasSession))
  return [
    ...answers.map(({ event, server, command, result, stale }) =>
      line(stale || event === toUser.at(-1)?.event ? 'needed' : 'major', event, {
        id: 'answers',
        server,
        command,
        result,
        isStale: stale,
      }),
    ),
    ...(repeat
      ? [
          line('needed', repeat.event, {
            id: 'committedAgain',
            command: repeat.command,
            hasSession: repeat.hasSession,
          }),
        ]
      : []),
  ]
}

/** Explains why the last panel's leader has not applied entries that are committed (§5.4.2). */
function describeWaitForOwnEntry({ account, part, world, isLast, name }: PartView): Line[] {
  const leader = isLast && account.violations.length === 0 ? findLeaderHost(world.hosts)?.server : undefined
  if (leader === undefined) return []
  const { id: server, log, commitIndex, currentTerm: term } = leader
  const lives = entriesBetween(log, logIndex(commitIndex + 1), logIndex(log.length))
    .map((entry) => account.lives.lifeOf(entry))
    .filter((life) => life.entry.term < term && isWrite(life))
  const committed = lives.filter((life) => isCommittedBy(life, part.to.eventCount))
  if (committed.length === 0) return []
  return [line('major', AT_END, { id: 'awaitsOwnEntry', server, term, entries: name(committed) })]
}
