import { formatNodeName, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeTraceFinding } from '../../../trace/model/index.ts'
import { HANDLER_RULES, type HandlerFinding } from '../checks/handler-rules.ts'
import type { ProgramFailure, ProgramStall } from '../program-run.ts'
import { describeProgramFault } from './faults.ts'

/** What is wrong with a learner's program. */
export interface ProgramFinding {
  readonly sentence: string
  /** Where the paper states the rule, or `null` for an error such as an exception. */
  readonly section: string | null
  /** Counts from 1. Where code is missing or the cluster stalls, it is the line of the likeliest handler. */
  readonly line: number
  /** A stable name for the violated rule, the stall or the kind of error. */
  readonly rule: string
}

/** Explains why a run of a learner's program failed. */
export function describeFailure(failure: ProgramFailure): ProgramFinding {
  const { line } = failure
  switch (failure.kind) {
    case 'error':
      return { sentence: describeProgramFault(failure.fault), section: null, line, rule: failure.fault.kind }
    case 'handler':
      return {
        sentence: describeMissingHandler(failure) || describeHandlerFinding(failure),
        section: HANDLER_RULES[failure.rule].section,
        line,
        rule: failure.rule,
      }
    case 'trace': {
      const { sentence, section, rule } = describeTraceFinding(failure.trace, failure.finding)
      return { sentence, section, line, rule }
    }
    case 'stall': {
      const isAboutElections = failure.stall === 'noLeader' || failure.stall === 'leaderDeposed'
      return {
        sentence: joinSentences(describeStall(failure), describeMissingHandler(failure)),
        section: isAboutElections ? '§5.2' : '§5.3',
        line,
        rule: failure.stall,
      }
    }
  }
}

/** Returns an empty string if no handler is missing. */
const describeMissingHandler = ({ missingHandler: name }: Pick<HandlerFinding, 'missingHandler'>): string =>
  name === null ? '' : t('The class has no method named {name}.', { name })

/** A finding has every value that its rule's sentence uses, so the defaults never appear in the text. */
function describeHandlerFinding({ rule, server, peer = 0, index = 0, name = '' }: HandlerFinding): string {
  const values = {
    server: formatNodeName(serverId(server)),
    peer: formatNodeName(serverId(peer)),
    index,
    name,
  }
  switch (rule) {
    case 'TimeoutRaisesTerm':
      return t('{server} timed out, but its currentTerm did not rise by one.', values)
    case 'TimeoutAsksForVotes':
      return t('{server} timed out, but sent {peer} no RequestVote with its new term.', values)
    case 'TimeoutMakesCandidate':
      return name === 'role'
        ? t('{server} started an election, but its role is not candidate.', values)
        : t('{server} started an election, but its votedFor is not its own ID.', values)
    case 'TimeoutResetsTimer':
      return t(
        '{server} started an election with no timer running, so it cannot try again if this one fails.',
        values,
      )
    case 'RepliesToCandidate':
    case 'RepliesToLeader':
      return t('{server} returned no reply from {name}.', values)
    case 'AppendEntriesIsComplete':
    case 'RequestVoteIsComplete':
      return t('{server} sent a request whose {name} is missing or undefined.', values)
    case 'AdoptsHigherTerm':
      return t('{server} saw a higher term in a message from {peer}, but did not adopt it.', values)
    case 'NamesCandidate':
    case 'NamesLeader':
      return t('{server} sent a request whose {name} is missing or is not its own ID.', values)
    case 'WinnerSendsHeartbeats':
      return t('{server} won an election, but did not send {peer} AppendEntries right away.', values)
    case 'OnlyLeaderSends':
      return t('{server} sent {peer} AppendEntries for a term that it was not leading.', values)
    case 'VoteResetsTimer':
      return t('{server} voted for {peer}, but let its own election timer run on.', values)
    case 'LeaderResetsTimer':
      return t('{server} heard from its leader, {peer}, but let its election timer run on.', values)
    case 'RefusalKeepsTimer':
    case 'RejectionKeepsTimer':
      return t(
        '{server} reset its election timer for {peer}, which is not its leader and did not get its vote.',
        values,
      )
    case 'AnswersCommand':
      return t('{server} mishandled a command. Only a leader may take one, and it then returns true.', values)
    case 'AppliesNextEntry':
      return t('{server} applied entry {index}, which was not the next one to apply.', values)
    case 'AppliesCommittedEntry':
      return t('{server} applied entry {index}, which is beyond its commitIndex.', values)
    case 'AppliesLoggedCommand':
      return t('At index {index}, {server} applied something other than the command in its log.', values)
    case 'MatchIndexIsAcknowledged':
      return t(
        '{server}’s matchIndex for {peer} is {index}, though {peer} has not acknowledged that entry in this term.',
        values,
      )
    case 'SavesBeforeSending':
      return t(
        '{server} sent a message while its {name} was unsaved, so a crash could undo what it said.',
        values,
      )
    case 'SavesCountedEntries':
      return t(
        '{server} let its copy of entry {index} count toward a majority, though it had not saved it.',
        values,
      )
  }
}

/** A stall has a `server` whenever its sentence names one, so the default never appears in the text. */
function describeStall({ stall, server = 0 }: ProgramStall): string {
  const values = { server: formatNodeName(serverId(server)) }
  switch (stall) {
    case 'noLeader':
      return t('No leader was elected, though a majority was running and connected.')
    case 'leaderDeposed':
      return t('One leader after another was deposed, though the network was healthy.')
    case 'notAppended':
      return t('{server} was the leader, but a command that it received is not in its log.', values)
    case 'notReplicated':
      return t(
        'A command never reached its place in {server}’s log, though {server} was connected to the leader.',
        values,
      )
    case 'notCommitted':
      return t('{server} never committed an entry from its own term, though a majority stored it.', values)
    case 'commitNotLearned':
      return t(
        '{server} stores an entry that the leader committed, but its commitIndex never reached it.',
        values,
      )
    case 'notAppliedByLeader':
    case 'notAppliedByFollower':
      return t('{server} never applied an entry that it knew to be committed.', values)
    case 'flood':
      return t('The servers sent so many messages that the run was stopped.')
  }
}
