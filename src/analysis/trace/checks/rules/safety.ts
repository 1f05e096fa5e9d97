// Figure 3 of the Raft paper: the properties that hold at all times.

import type { Log } from '#core/raft/model/log.ts'
import { commandOf, countCommonEntries, findTerm, lacksEntry, termsDiffer } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { becomesLeader, changes, defineRule, oncePerRun } from './rule.ts'

/** What the steps so far have shown. Entries are keyed by index and term. */
const seenSoFar = oncePerRun(() => ({
  leaders: new Map<number, number[]>(),
  entries: new Map<string, { readonly node: number; readonly log: Log }>(),
  applies: new Map<number, TraceStep>(),
  logs: [] as (Log | undefined)[],
  commits: [] as (number | undefined)[],
  elections: new Set<string>(),
}))

/** The five safety properties. They look at states, and so hold whichever messages the program uses. */
export const SAFETY_RULES = {
  /** At most one leader can be elected in a given term. Sending AppendEntries counts as leading. */
  ElectionSafety: defineRule({
    section: 'Fig. 3',
    severity: 'consequence',
    when: ({ before, after, event }) => before !== after || event.message?.kind === 'AppendEntries',
    needs: [],
    check(step, run) {
      const isRequest = step.event.message?.kind === 'AppendEntries' && step.messageTerm !== null
      const [node, term] = isRequest ? [step.sender, step.messageTerm] : [step.node, step.term]
      const showsRequests = run.kinds.has('recv AppendEntries') || run.kinds.has('send AppendEntries')
      if (!showsRequests && (step.role === null || term === null)) return step.role === null ? 'role' : 'term'
      if (node === null || term === null || !(isRequest || step.role === 'leader')) return
      const { leaders } = seenSoFar(run)
      const known = leaders.get(term) ?? []
      if (known.includes(node)) return
      leaders.set(term, [...known, node])
      return known[0] !== undefined && { node, other: known[0], term }
    },
  }),

  /** A leader never overwrites or deletes entries in its log. */
  LeaderAppendOnly: defineRule({
    section: 'Fig. 3',
    severity: 'problem',
    when: (step) => changes(step, 'log') && (step.role ?? 'leader') === 'leader',
    needs: ['log', 'oldLog', 'role', 'oldRole'],
    check(step, run) {
      const { oldRole, oldLog, oldCommit, keptLength } = step
      if (oldRole !== 'leader' || keptLength >= oldLog.length) return
      // Between two terms, an unlogged restart may lose entries. The only voter commits those that it has saved.
      if (run.electsItself(step) && keptLength >= (oldCommit ?? oldLog.length)) return
      return { first: keptLength + 1, last: oldLog.length }
    },
  }),

  /** Entries with the same index and term have the same command and the same entry before them. */
  LogMatching: defineRule({
    section: 'Fig. 3',
    severity: 'consequence',
    when: (step) => step.previous === null || step.event.starts || changes(step, 'log'),
    needs: ['log'],
    check({ node, log }, run) {
      const { entries, logs } = seenSoFar(run)
      const checked = logs[node] ? countCommonEntries(logs[node], log) : 0
      logs[node] = log
      for (let index = Math.max(checked, log.base) + 1; index <= log.length; index++) {
        const term = findTerm(log, index)
        const first = entries.get(`${index} ${term}`)
        if (first === undefined) entries.set(`${index} ${term}`, { node, log })
        if (first === undefined || term === 0) continue
        const [own, other] = [commandOf(log, index), commandOf(first.log, index)]
        const differsBefore = termsDiffer(findTerm(log, index - 1), findTerm(first.log, index - 1))
        if (differsBefore || (own && other && own !== other))
          return { other: first.node, index, term, differsBefore }
      }
      return undefined
    },
  }),

  /** A committed entry is present in the logs of the leaders for all higher-numbered terms. */
  LeaderCompleteness: defineRule({
    section: 'Fig. 3',
    severity: 'consequence',
    when: becomesLeader,
    needs: ['role', 'term', 'log', 'commit'],
    check({ node, term, log, place }, run) {
      const { elections } = seenSoFar(run)
      if (elections.has(`${node} ${term}`)) return
      elections.add(`${node} ${term}`)
      for (const [index, { step, term: entryTerm }] of run.committed) {
        const isEarlier = step.place < place && (step.term ?? term) < term
        if (isEarlier && lacksEntry(log, { index, term: entryTerm })) return { term, index, other: step.node }
      }
      return undefined
    },
  }),

  /** No two servers commit or apply different entries at the same index. */
  StateMachineSafety: defineRule({
    section: 'Fig. 3',
    severity: 'consequence',
    when: (step) => step.appliedIndex > 0 || changes(step, 'commit') || changes(step, 'log'),
    needs: [],
    check(step, run) {
      const { node, event, log, commit, appliedIndex } = step
      const { applies, commits } = seenSoFar(run)
      if (appliedIndex > 0) {
        if (event.command === null) return
        const first = applies.get(appliedIndex) ?? step
        applies.set(appliedIndex, first)
        const commands = [event.command, first.event.command ?? '']
        return (
          commands[0] !== commands[1] && { other: first.node, index: appliedIndex, commands, terms: null }
        )
      }
      if (log === null || commit === null) return log === null ? 'log' : 'commit'
      const checked = Math.min(commits[node] ?? 0, step.keptLength)
      const last = Math.min(commit, log.length)
      commits[node] = last
      for (let index = Math.max(log.base, checked + 1); index <= last; index++) {
        const first = run.committed.get(index)
        const terms = [findTerm(log, index), first?.term ?? 0] as const
        if (first !== undefined && termsDiffer(...terms))
          return { other: first.step.node, index, commands: null, terms }
      }
      return undefined
    },
  }),
}
