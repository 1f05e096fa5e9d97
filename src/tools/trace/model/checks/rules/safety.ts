// Checks a trace against the five properties that Raft guarantees at all times (Figure 3 of the Raft paper).
//
// Each rule sees the run's transitions in order. Most rules compare the current transition with what earlier ones
// showed. `oncePerRun` gives them a table per run to remember that in. A rule with no `needs` tests for its evidence
// itself, and returns `unchecked` with what is missing.
//
// In a violation's details, `other` is the server that this one conflicts with.

import { extent } from 'd3-array'
import type { Log } from '#core/raft/model/log.ts'
import type { TraceHistory } from '../../history/history.ts'
import {
  commandOf,
  countCommonEntries,
  findTerm,
  lacksEntry,
  termsDiffer,
  UNKNOWN_ENTRY_TERM,
} from '../../history/logs.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { becomesLeader, changes, comesBefore, createRunMemory, defineRule, oncePerRun } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/** Records that a server leads a term, and returns the servers that were seen leading it before. */
const recordLeader = createRunMemory()

/** At most one leader can be elected in a given term. Sending AppendEntries counts as leading. */
const electionSafety = defineRule({
  section: 'Fig. 3',
  severity: 'consequence',
  when: ({ before, after, event }) => {
    // A line that changes nothing keeps the same state object.
    const changesState = before !== after
    return changesState || event.message?.kind === 'AppendEntries'
  },
  needs: [],
  check(transition, history) {
    const { recordedKinds } = history
    const showsAppendEntries =
      recordedKinds.has('recv AppendEntries') || recordedKinds.has('send AppendEntries')
    const leadership = findLeadership(transition)
    if (!showsAppendEntries) {
      // In such a trace, only a server's own role and term can show that it leads.
      if (transition.role === null) return unchecked('role')
      if (transition.term === null && leadership === null) return unchecked('term')
    }
    if (leadership === null) return holds()
    const { leader, term } = leadership
    const earlierLeaders = recordLeader(history, `${term}`, leader)
    const [firstLeader] = earlierLeaders
    if (firstLeader === undefined || earlierLeaders.includes(leader)) return holds()
    return violates({ other: firstLeader, term }, { server: leader })
  },
})

interface Leadership {
  readonly leader: number
  readonly term: number
}

/** Returns the leader that a transition shows, if any: the sender of its AppendEntries, or else its own server. */
function findLeadership({
  event,
  sender,
  messageTerm,
  node,
  role,
  term,
}: TraceTransition): Leadership | null {
  if (event.message?.kind === 'AppendEntries' && messageTerm !== null)
    return sender === null ? null : { leader: sender, term: messageTerm }
  return role === 'leader' && term !== null ? { leader: node, term } : null
}

/** A leader never overwrites or deletes entries in its log. */
const leaderAppendOnly = defineRule({
  section: 'Fig. 3',
  severity: 'problem',
  when: (transition) =>
    changes(transition, 'log') && (transition.role === null || transition.role === 'leader'),
  needs: ['log', 'oldLog', 'role', 'oldRole'],
  check(transition, history) {
    const { oldRole, oldLog, unchangedLength } = transition
    if (oldRole !== 'leader' || unchangedLength >= oldLog.length) return holds()
    if (mayHaveRestartedUnseen(transition, history)) return holds()
    return violates({ first: unchangedLength + 1, last: oldLog.length })
  },
})

/**
 * Whether a restart that was not logged can explain a leader's lost entries. A cluster's only voter can restart
 * and win a new term between two lines, and lose the entries that it had not committed.
 */
function mayHaveRestartedUnseen(transition: TraceTransition, history: TraceHistory): boolean {
  const { oldCommit, unchangedLength } = transition
  const keepsCommittedEntries = oldCommit !== null && unchangedLength >= oldCommit
  const winsNewTermAsOnlyVoter = history.electsItself(transition)
  return winsNewTermAsOnlyVoter && keepsCommittedEntries
}

/**
 * Entries with the same index and term have the same command and the same entry before them. By induction, the
 * logs are then identical up to that index. Each new entry is compared with the first copy that the run showed.
 */
const logMatching = defineRule({
  section: 'Fig. 3',
  severity: 'consequence',
  when: (transition) =>
    transition.previous === null || transition.event.isStart || changes(transition, 'log'),
  needs: ['log'],
  check(transition, history) {
    const { log } = transition
    const firstNewIndex = recordLog(transition, history)
    for (let index = firstNewIndex; index <= log.length; index++) {
      const term = findTerm(log, index)
      const isTermKnown = term !== UNKNOWN_ENTRY_TERM
      const firstCopy = recordEntry(transition, index, history)
      if (firstCopy === null || !isTermKnown) continue
      const differsBefore = termsDiffer(findTerm(log, index - 1), findTerm(firstCopy.log, index - 1))
      if (differsBefore || commandsDiffer(log, firstCopy.log, index))
        return violates({ other: firstCopy.node, index, term, differsBefore })
    }
    return holds()
  },
})

const latestLogsByServer = oncePerRun(() => new Map<number, Log>())

/** Remembers a server's log, and returns the index of the first entry that is new in it. */
function recordLog({ node, log }: TransitionWith<'log'>, history: TraceHistory): number {
  const previousLog = latestLogsByServer(history).get(node)
  latestLogsByServer(history).set(node, log)
  const knownLength = previousLog === undefined ? 0 : countCommonEntries(previousLog, log)
  return Math.max(knownLength, log.lastCompactedIndex) + 1
}

/** The transition whose log first held each entry, keyed by index and term. */
const firstCopies = oncePerRun(() => new Map<string, TransitionWith<'log'>>())

/** Remembers the entry at `index`. Returns the earlier transition that first showed it, or `null` if it is new. */
function recordEntry(
  transition: TransitionWith<'log'>,
  index: number,
  history: TraceHistory,
): TransitionWith<'log'> | null {
  const key = `${index} ${findTerm(transition.log, index)}`
  const firstCopy = firstCopies(history).get(key) ?? null
  if (firstCopy === null) firstCopies(history).set(key, transition)
  return firstCopy
}

/** Whether both logs show the command at `index`, and disagree about it. */
function commandsDiffer(a: Log, b: Log, index: number): boolean {
  const [inA, inB] = [commandOf(a, index), commandOf(b, index)]
  const areBothShown = inA !== '' && inB !== ''
  return areBothShown && inA !== inB
}

/** Records that a server has won a term, and returns the servers that were seen winning it before. */
const recordWinner = createRunMemory()

/** A committed entry is present in the logs of the leaders for all higher-numbered terms. */
const leaderCompleteness = defineRule({
  section: 'Fig. 3',
  severity: 'consequence',
  when: becomesLeader,
  needs: ['role', 'term', 'log', 'commit'],
  check(transition, history) {
    const { node, term, log } = transition
    const isAlreadyChecked = recordWinner(history, `${term}`, node).includes(node)
    if (isAlreadyChecked) return holds()
    const lacking = [...history.committed].filter(([index, entry]) => {
      const commitTerm = entry.transition.term
      const isFromEarlierTerm = commitTerm !== null && commitTerm < term
      const wasCommittedBefore = isFromEarlierTerm && comesBefore(entry.transition, transition)
      return wasCommittedBefore && lacksEntry(log, { index, term: entry.term })
    })
    const [example] = lacking
    if (example === undefined) return holds()
    // Report one of the missing entries, the server that committed it, and the range of all of them.
    const [index, { transition: commitTransition }] = example
    const [first = index, last = index] = extent(lacking, ([lackingIndex]) => lackingIndex)
    return violates({ term, index, other: commitTransition.node, first, last })
  },
})

/** Whether a line applies an entry. */
const appliesEntry = ({ appliedIndex }: TraceTransition): boolean => appliedIndex > 0

/** No two servers commit or apply different entries at the same index. */
const stateMachineSafety = defineRule({
  section: 'Fig. 3',
  severity: 'consequence',
  when: (transition) =>
    appliesEntry(transition) || changes(transition, 'commit') || changes(transition, 'log'),
  needs: [],
  check: (transition, history) =>
    appliesEntry(transition)
      ? checkAppliedCommand(transition, history)
      : checkCommittedEntries(transition, history),
})

/**
 * What two servers have at one index: different commands or different entry terms. In each pair, this server's comes
 * first.
 */
type Divergence = { readonly other: number; readonly index: number } & (
  | { readonly commands: readonly [string, string]; readonly terms: null }
  | { readonly commands: null; readonly terms: readonly [number, number] }
)

const firstAppliesByIndex = oncePerRun(
  () => new Map<number, { readonly node: number; readonly command: string }>(),
)

/** Compares an applied command with the first one that any server applied at that index. */
function checkAppliedCommand(transition: TraceTransition, history: TraceHistory): RuleResult<Divergence> {
  const { node, appliedIndex: index } = transition
  const { command } = transition.event
  if (command === null) return holds()
  const first = firstAppliesByIndex(history).get(index) ?? { node, command }
  firstAppliesByIndex(history).set(index, first)
  if (command === first.command) return holds()
  return violates({ other: first.node, index, commands: [command, first.command], terms: null })
}

/** How many of each server's committed entries have been compared. */
const comparedLengths = oncePerRun(() => new Map<number, number>())

/** Compares the entries that a server has newly committed, or replaced, with the first that were committed. */
function checkCommittedEntries(transition: TraceTransition, history: TraceHistory): RuleResult<Divergence> {
  const { node, log, commit, unchangedLength } = transition
  if (log === null) return unchecked('log')
  if (commit === null) return unchecked('commit')
  const comparedLength = Math.min(comparedLengths(history).get(node) ?? 0, unchangedLength)
  const committedLength = Math.min(commit, log.length)
  comparedLengths(history).set(node, committedLength)
  // The log keeps the term of its last compacted entry, which is all that this comparison needs.
  const firstIndex = Math.max(log.lastCompactedIndex, comparedLength + 1)
  for (let index = firstIndex; index <= committedLength; index++) {
    const term = findTerm(log, index)
    const first = history.committed.get(index)
    if (first !== undefined && termsDiffer(term, first.term))
      return violates({ other: first.transition.node, index, commands: null, terms: [term, first.term] })
  }
  return holds()
}

/** The five safety properties. They look at states, and so apply whichever messages the program uses. */
export const SAFETY_RULES = {
  ElectionSafety: electionSafety,
  LeaderAppendOnly: leaderAppendOnly,
  LogMatching: logMatching,
  LeaderCompleteness: leaderCompleteness,
  StateMachineSafety: stateMachineSafety,
}
