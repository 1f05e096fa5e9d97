import { group } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import { hasQuorum, isVoter } from '#core/raft/model/configuration.ts'
import { hasHadUnsafeSetting } from '#core/simulation/interventions/intervention-traits.ts'
import { type Answer, type Change, hasEntry, reachesMajority } from './history.ts'
import { haveSameItems, listServers, listSteps, listStepsOfEach, type Oracles, type Part } from './part.ts'
import type { ServerState } from './replay.ts'

type Victory = { readonly server: ServerId; readonly term: number }

/** The oracles for headings, and for sentences about elections and stepping down. */
export const ELECTION_ORACLES = {
  leads({ server, term }, part) {
    const leaders = part.listLeaders()
    return (
      leaders.some((leader) => leader.id === server && leader.term === term) &&
      // With a bug, a leader may stay in office as it adopts another's term.
      leaders.every((leader) => leader.term <= term || leader.votedFor !== leader.id)
    )
  },
  spansTerms({ firstTerm, lastTerm }, part) {
    const terms = [...new Set(part.listLeaders().map(({ term }) => term))]
    return firstTerm < lastTerm && firstTerm === Math.min(...terms) && lastTerm === Math.max(...terms)
  },
  isSplit: ({ term }, part) =>
    listSplits(term, part).length > 0 && part.within(part.run.victories).length === 0,
  nobodyWins: (_, part) =>
    part.within(part.run.victories).length === 0 &&
    part.within(part.run.campaigns).length + listPreVotes(part).length > 0,
  noLeader: (_, part) => part.listLeaders().length === 0,

  wins: (victory, part) => listSteps(listVictories(victory, part).filter(hasVoters(victory.voters))),
  winsTerm: (victory, part) => listSteps(listVictories(victory, part)),
  winsDespiteRefusal(values, part) {
    const refusals = listVoteAnswers(values, part).filter((answer) => isRefusalForLog(answer, part))
    const refused = listStepsOfEach(values.servers, refusals)
    const won = listSteps(listVictories(values, part).filter(hasVoters(values.voters)))
    return values.voters.length > 0 && refused.length > 0 && won
  },
  winsByLastTerm(values, part) {
    const grants = listVoteAnswers(values, part).filter(({ isGranted, before, step }) => {
      const last = before.log.at(-1)
      const { log } = step.servers[values.server - 1] as ServerState
      return isGranted && last !== undefined && last.term < (log.at(-1)?.term ?? 0) && !hasEntry(log, last)
    })
    return listStepsOfEach(values.servers, grants).length > 0 && listSteps(listVictories(values, part))
  },
  leadEarlier({ leaders }, part) {
    const victories = part.within(part.run.victories)
    const named = leaders.flatMap((leader) => listVictories(leader, part))
    const highestTerm = Math.max(...part.listLeaders().map(({ term }) => term))
    const others = victories.filter((victory) => !named.includes(victory))
    return (
      named.length === leaders.length &&
      others.length <= 1 &&
      others.every(({ after }) => after.term === highestTerm) &&
      listSteps(named)
    )
  },
  refusedForLog({ server, servers, entry }, part) {
    const refusals = part
      .within(part.run.answers)
      .filter((answer) => answer.candidate === server && servers.includes(answer.after.id))
      .filter((answer) => isRefusalForLog(answer, part))
    const forEntry = refusals.filter(
      ({ before, step }) =>
        entry === null ||
        (hasEntry(before.log, entry) && !hasEntry(step.servers[server - 1]?.log ?? [], entry)),
    )
    return listStepsOfEach(servers, forEntry)
  },
  refusedForLeader: ({ server, servers }, part) =>
    listStepsOfEach(
      servers,
      part
        .within(part.run.answers)
        .filter(
          ({ candidate, isGranted, step }) => candidate === server && !isGranted && step.received?.hadLeader,
        ),
    ),
  refusedForVote: ({ server, servers, term }, part) =>
    listStepsOfEach(
      servers,
      part
        .within(listVoteAnswers({ server, term }, part))
        .filter(({ isGranted, before }) => !isGranted && before.term === term)
        .filter(({ before }) => ![null, server, before.id].includes(before.votedFor)),
    ),
  splitVote: ({ term, tallies }, part) =>
    listSplits(term, part)
      .filter((split) => {
        const actual = tallyVotes(split, part)
        // A candidate does not count if it has been removed, or is no longer in the term.
        const isOut = (id: ServerId) =>
          (split.step.servers[id - 1]?.term ?? 0) !== term ||
          split.step.servers.some(({ configuration }) => !isVoter(configuration, id))
        return (
          tallies.length > 1 &&
          tallies.every(({ candidate, votes }) => actual.get(candidate)?.length === votes) &&
          [...actual.keys()].every((id) => tallies.some(({ candidate }) => candidate === id) || isOut(id))
        )
      })
      .map(({ step }) => step),
  campaignInVain({ servers, term, isRepeated, isCutOff }, part) {
    const all = part
      .within(part.run.campaigns)
      .filter(({ after }) => servers.includes(after.id) && !hasWinner(after.term, part))
    const check = (campaigns: readonly Change[]) => {
      const terms = new Set(campaigns.map(({ after }) => after.term))
      const isTrue =
        term === Math.max(...terms) &&
        isRepeated === terms.size > 1 &&
        !(isCutOff && campaigns.some(({ step, after }) => reachesMajority(step, after)))
      return isTrue ? listStepsOfEach(servers, campaigns) : []
    }
    // One split vote may have a sentence of its own.
    const splitTerms = [...new Set(all.map(({ after }) => after.term))].filter(
      (own) => listSplits(own, part).length > 0,
    )
    return [null, ...splitTerms].flatMap((split) => check(all.filter(({ after }) => after.term !== split)))
  },
  preVoteInVain: ({ servers }, part) =>
    !listServers(part.within(part.run.campaigns)).some((id) => servers.includes(id)) &&
    listStepsOfEach(servers, listPreVotes(part)),
  stepsDownForTerm: ({ server, term, sender }, part) =>
    listSteps(
      listStepDowns(server, part).filter(
        ({ step, before, after }) =>
          step.received?.message.from === sender && before.term < term && after.term === term,
      ),
    ),
  stepsDownAlone: ({ server }, part) =>
    listSteps(
      listStepDowns(server, part).filter(
        ({ step, before, after }) => step.trigger?.kind === 'Timer' && after.term === before.term,
      ),
    ),
  stepsDownRemoved: ({ server }, part) =>
    listSteps(
      listStepDowns(server, part).filter(
        ({ before, after }) => after.term === before.term && !isVoter(after.configuration, server),
      ),
    ),
  handsOver: ({ server, target }, part) =>
    listSteps(
      part.within(part.run.campaigns).filter(({ step, after }) => {
        const message = step.received?.message
        return after.id === target && message?.kind === 'TimeoutNow' && message.from === server
      }),
    ),
} satisfies Partial<Oracles>

const listVictories = ({ server, term }: Victory, part: Part): Change[] =>
  part.within(part.run.victories).filter(({ after }) => after.id === server && after.term === term)

const hasWinner = (term: number, { run }: Part): boolean =>
  run.victories.some(({ after }) => after.term === term)

/** The vote that arrives in the step of the victory is not yet among those of the state before. */
const hasVoters =
  (voters: readonly ServerId[]) =>
  ({ before, step }: Change): boolean => {
    const message = step.received?.message
    const last = message?.kind === 'RequestVoteReply' ? [message.from] : []
    return haveSameItems(voters, [...new Set([...before.voters, ...last])])
  }

const listVoteAnswers = ({ server, term }: Victory, part: Part): Answer[] =>
  part
    .soFar(part.run.answers)
    .filter((answer) => answer.candidate === server && answer.term === term && !answer.isPreVote)

/** A voter that is past the term, or has given its vote away, would refuse any log, unless it has a bug. */
function isRefusalForLog(
  { isGranted, isLogBehind, term, candidate, before }: Answer,
  { run }: Part,
): boolean {
  const isFree = before.term < term || (before.term === term && (before.votedFor ?? candidate) === candidate)
  return !isGranted && isLogBehind && (isFree || hasHadUnsafeSetting(run.world))
}

const listPreVotes = (part: Part): Change[] =>
  part
    .within(part.run.changes)
    .filter(({ step, after }) => step.sent.some(({ kind, from }) => kind === 'PreVote' && from === after.id))

const listStepDowns = (server: ServerId, part: Part): Change[] =>
  part
    .within(part.run.changes)
    .filter(({ before, after }) => after.id === server && before.role === 'leader' && after.role !== 'leader')
    .filter(({ after }) => after.state === 'up')

/** Groups by candidate the votes so far in a server's term, of the voters that it knows. */
const tallyVotes = ({ step, after }: Change, { run }: Part) =>
  group(
    run.votes
      .filter((vote) => vote.term === after.term && vote.step.eventCount <= step.eventCount)
      .filter((vote) => isVoter(after.configuration, vote.after.id)),
    ({ candidate }) => candidate,
  )

/** Lists the decisions after which a majority has voted in a term, but not for one candidate. */
const listSplits = (term: number, part: Part): Change[] =>
  part.within(part.run.changes).filter((change) => {
    const { before, after } = change
    if (after.term !== term || (before.term === term && before.votedFor === after.votedFor)) return false
    const tallies = [...tallyVotes(change, part).values()]
    const isMajority = (votes: readonly Change[]) =>
      hasQuorum(after.configuration, (id) => listServers(votes).includes(id))
    return isMajority(tallies.flat()) && !tallies.some(isMajority)
  })
