// Who leads in a part of a run, and how that came about.

import { greatest, groups, least } from 'd3-array'
import { canElectLeader, canServerReachQuorum, runningLeaders } from '#analysis/queries/cluster.ts'
import type { Term } from '#core/base/ids.ts'
import { areEntriesEqual } from '#core/check/observed-state.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { Dated, Refusal } from './account.ts'
import { AT_END, type Line, line, type PartView, sortIds } from './line.ts'
import { isOfElections, listFacts, within } from './parts.ts'
import type { SummaryClaim } from './sentences.ts'
import type { SummaryPanel } from './summary.ts'

type Victory = Dated<FactOfKind<'BecameLeader'>>

/** Chooses a panel's heading, and the election whose votes it shows. */
export function chooseHeading(view: PartView): Pick<SummaryPanel, 'heading' | 'term' | 'election'> {
  const { account, part, facts, oldLeaders, cluster } = view
  const victories = listFacts(facts, 'BecameLeader')
  const campaigns = within(account.campaigns, part)
  const leaders = [...oldLeaders, ...victories]
  const latest = greatest(leaders.toReversed(), ({ term }) => term)
  const listVotes = (term: SummaryPanel['term'] | undefined) => {
    const votes = account.votes.filter((vote) => vote.term === term && vote.event < part.to.eventCount)
    // A vote can be noted again, as when a server has forgotten it.
    const distinct = new Map(
      votes.map(({ voter, candidate }) => [`${voter} ${candidate}`, { voter, candidate }]),
    )
    return term && votes.length > 0 ? { term, votes: [...distinct.values()] } : null
  }

  const isUnderLeader =
    runningLeaders(cluster.servers).some((leader) => canServerReachQuorum(cluster, leader)) ||
    (latest !== undefined && within(account.lives.changes, part).some(({ kind }) => kind !== 'lost'))
  const hasTried = campaigns.length > 0 || listFacts(facts, 'PreVoteStarted').length > 0
  if (victories.length === 0 && hasTried && !isUnderLeader) {
    const split = listFacts(facts, 'VoteSplit').at(-1)
    if (split)
      return { heading: { id: 'isSplit', term: split.term }, term: null, election: listVotes(split.term) }
    const refusal = within(account.refusals, part).findLast(({ isPreVote }) => !isPreVote)
    return {
      heading: { id: 'nobodyWins', isLast: view.isLast },
      term: null,
      election: listVotes((refusal ?? campaigns.at(-1))?.term),
    }
  }
  if (latest === undefined) return { heading: { id: 'noLeader' }, term: null, election: null }
  const { server, term } = latest
  const firstTerm = least(leaders, (leader) => leader.term)?.term ?? term
  if (part.count > 1 && victories.length > 1 && firstTerm < term)
    return { heading: { id: 'spansTerms', firstTerm, lastTerm: term }, term: null, election: null }
  const showsVotes = victories.length > 0 && isOfElections(account)
  return {
    heading: { id: 'leads', server, term },
    term,
    election: showsVotes ? listVotes(term) : null,
  }
}

/** If a part has more victories than this besides the heading's, they share one sentence. */
const MAX_SINGLE_VICTORIES = 2

/** Lists what could be said of a part's elections and leaders. */
export function describeElections(view: PartView, heading: SummaryClaim): Line[] {
  const victories = listFacts(view.facts, 'BecameLeader')
  const own = victories.find(
    ({ server, term }) => heading.id === 'leads' && heading.server === server && heading.term === term,
  )
  const earlier = victories.filter((victory) => victory !== own)
  const leaders = earlier.map(({ server, term }) => ({ server, term }))
  return [
    ...(earlier[0] && earlier.length > MAX_SINGLE_VICTORIES
      ? [line('needed', earlier[0].event, { id: 'leadEarlier', leaders })]
      : earlier.map(({ event, server, term }) => line('needed', event, { id: 'winsTerm', server, term }))),
    ...(own ? [describeVictory(view, own, earlier.length > 0)].flat() : []),
    ...describeDepartures(view),
    ...describeDefeats(view),
    ...describeLeadersAtEnd(view),
  ]
}

function describeVictory(
  { account, part, winners }: PartView,
  victory: Victory,
  followsOthers: boolean,
): Line | [] {
  const { server, term, event } = victory
  const voters = sortIds(victory.voters.filter((voter) => voter !== server))
  const isOwn = (vote: { candidate: number; term: number }) => vote.candidate === server && vote.term === term
  const refusers = within(account.refusals, part)
    .filter((refusal) => isOwn(refusal) && refusal.why === 'LogBehind' && !refusal.isPreVote)
    .map(({ voter }) => voter)
  if (refusers.length > 0 && voters.length > 0)
    return line('needed', event, {
      id: 'winsDespiteRefusal',
      server,
      term,
      voters,
      servers: sortIds(refusers),
    })
  const outranked = within(account.votes, part)
    .filter((vote) => isOwn(vote) && vote.yieldsToTerm && voters.includes(vote.voter))
    .map(({ voter }) => voter)
  if (outranked.length > 0)
    return line('needed', event, { id: 'winsByLastTerm', server, term, servers: sortIds(outranked) })
  const changes = within(account.lives.changes, part)
  if (changes.every(({ life }) => life.entry.command.kind === 'NoOp'))
    return line('needed', event, { id: 'wins', server, term, voters })
  // The heading already names the winner. Repeat that only to show its order after another victory, a change of a log,
  // or a fault other than a restart.
  const isPreceded =
    followsOthers ||
    changes.some((change) => change.event < event) ||
    within(account.faults, part).some((fault) => fault.event < event && fault.claim.id !== 'restart')
  if (isPreceded) return line('needed', event, { id: 'winsTerm', server, term })
  // Name the voters if the previous term's candidate was refused for its log, so that the reader sees who accepts this
  // one.
  const followsRefusal =
    !winners.has((term - 1) as Term) &&
    account.refusals.some((old) => old.why === 'LogBehind' && old.term === term - 1)
  return followsRefusal ? line('minor', event, { id: 'wins', server, term, voters }) : []
}

/** Tells why candidates that did not win were refused. One reason is enough, unless there is room. */
function describeRefusals(
  { account, name }: PartView,
  refusals: readonly Dated<Refusal>[],
  splitTerm?: Term,
): Line[] {
  const [forVote, forOthers] = [
    refusals.filter(({ why, term }) => why === 'AlreadyVoted' && term !== splitTerm),
    refusals.filter(({ why }) => why !== 'AlreadyVoted'),
  ]
  const alike = [
    ...groups(forOthers, ({ candidate, why }) => `${candidate} ${why}`),
    ...groups(forVote, ({ candidate, term }) => `${candidate} ${term}`).slice(-1),
  ]
  return alike.map(([, all], i) => {
    const { candidate: server, why, term, event, entry } = all[0] as Dated<Refusal>
    const servers = sortIds(all.map(({ voter }) => voter))
    if (why === 'AlreadyVoted') {
      const weight = isOfElections(account) ? 'needed' : 'filler'
      return line(weight, event, { id: 'refusedForVote', server, servers, term })
    }
    const weight = i === 0 ? 'major' : 'filler'
    if (why === 'HearsLeader') return line(weight, event, { id: 'refusedForLeader', server, servers })
    const isShared =
      entry !== null && all.every((other) => other.entry && areEntriesEqual(other.entry, entry))
    const [lacked = null] =
      isShared && entry.command.kind !== 'NoOp' ? name([account.lives.lifeOf(entry)]) : []
    return line(weight, event, { id: 'refusedForLog', server, servers, entry: lacked })
  })
}

function describeDefeats(view: PartView): Line[] {
  const { account, part, facts, winners } = view
  const lines: Line[] = []
  const split = listFacts(facts, 'VoteSplit').at(-1)
  if (split)
    lines.push(line('major', split.event, { id: 'splitVote', term: split.term, tallies: split.tallies }))

  const refusals = within(account.refusals, part).filter(
    ({ candidate, term }) => !winners.get(term)?.includes(candidate),
  )
  lines.push(...describeRefusals(view, refusals, split?.term))

  const campaigns = within(account.campaigns, part)
  const failed = campaigns.filter(({ term }) => !winners.has(term) && term !== split?.term)
  const highest = greatest(failed, ({ term }) => term)
  if (highest) {
    const { term } = highest
    const servers = sortIds(failed.map(({ server }) => server))
    const isRepeated = failed.some((campaign) => campaign.term !== term)
    const isCutOff = failed.every((campaign) => campaign.isCutOff)
    const isLast = view.isLast && listFacts(facts, 'BecameLeader').every(({ event }) => event < highest.event)
    const isToldByRefusal =
      servers.length === 1 &&
      !isRepeated &&
      refusals.some(({ candidate, why }) => candidate === servers[0] && why !== 'AlreadyVoted')
    const claim = { id: 'campaignInVain', servers, term, isRepeated, isCutOff, isLast } as const
    lines.push(line(isToldByRefusal ? 'filler' : 'major', highest.event, claim))
  }

  // Mention only servers that ask for pre-votes repeatedly, because one futile round is usual when another server is
  // first.
  const askers = groups(listFacts(facts, 'PreVoteStarted'), ({ server }) => server).filter(
    ([server, rounds]) => rounds.length > 1 && !campaigns.some((campaign) => campaign.server === server),
  )
  const firstRound = askers[0]?.[1][0]
  if (firstRound)
    lines.push(
      line('minor', firstRound.event, {
        id: 'preVoteInVain',
        servers: sortIds(askers.map(([server]) => server)),
      }),
    )
  return lines
}

/**
 * Tells the last step-down or handover of each kind. Leaves out one for the RequestVote of the successor, which is
 * usual.
 */
function describeDepartures({ facts, winners }: PartView): Line[] {
  const departures = facts.flatMap(({ event, fact }): Line[] => {
    if (fact.kind === 'TimeoutNowTaken')
      return [line('needed', event, { id: 'handsOver', server: fact.leader, target: fact.server })]
    if (fact.kind === 'SteppedDown') {
      const id = fact.why.kind === 'Removed' ? 'stepsDownRemoved' : 'stepsDownAlone'
      return [line('needed', event, { id, server: fact.server })]
    }
    if (fact.kind !== 'TermAdopted') return []
    const { server, term, from: sender, message } = fact
    const isByWinner = winners.get(term)?.includes(sender)
    if (isByWinner && message === 'RequestVote') return []
    return [line(isByWinner ? 'minor' : 'major', event, { id: 'stepsDownForTerm', server, term, sender })]
  })
  return groups(departures, ({ claim }) => claim.id).flatMap(([, alike]) => alike.slice(-1))
}

function describeLeadersAtEnd({ account, part, cluster, isLast }: PartView): Line[] {
  const victories = listFacts(account.facts, 'BecameLeader').filter(({ event }) => event < part.to.eventCount)
  const lines = runningLeaders(cluster.servers).flatMap((leader): Line[] => {
    const { id: server, currentTerm: term } = leader
    const isCutOff = !canServerReachQuorum(cluster, leader)
    if (victories.some((victory) => victory.term > term))
      return [line(isLast ? 'needed' : 'major', AT_END, { id: 'stillActsAsLeader', server, term, isCutOff })]
    return isCutOff
      ? [
          line(isLast || leader.lastIndex > leader.commitIndex ? 'major' : 'filler', AT_END, {
            id: 'lacksMajority',
            server,
          }),
        ]
      : []
  })
  if (lines.length === 0 && isLast && !canElectLeader(cluster))
    return [line('major', AT_END, { id: 'noMajority' })]
  return lines
}
