// Links a violation of a safety property (Figure 3 of the Raft paper) in a trace to the earlier bug that explains it,
// so that the report can lead with the bug. For example, a server that votes twice in term 4 explains two leaders in
// term 4.
//
// Coming first does not make a finding the cause: the two must be on the same line, or what the first puts at risk must
// overlap what the second shows to be damaged.

import type { TraceFinding, TraceFindingDetails, TraceRuleId } from './finding.ts'

/** An inclusive range of terms or of log indexes. */
type Range = readonly [first: number, last: number]

/** What a finding puts at risk, or shows to be damaged. */
interface Damage {
  /** The terms that may have two leaders. */
  readonly terms?: Range
  /** A candidate that may win a term although its log lacks a committed entry. */
  readonly election?: { readonly candidate: number; readonly term: number | null }
  /** The entries that may differ between logs, although their index and term agree. */
  readonly stored?: Range
  /** The entries that may be lost after a server has treated them as committed. */
  readonly committed?: Range
}

/** For some rules, a function from a finding's details and its server to the damage that the finding involves. */
type DamageByRule = {
  readonly [Rule in TraceRuleId]?: (details: TraceFindingDetails<Rule>, node: number) => Damage
}

const termDamage = ({ term }: { term: number }): Damage => ({ terms: [term, term] })
const storageDamage = (first: number, last = first): Damage => ({
  stored: [first, last],
  committed: [first, last],
})
const commitDamage = ({ index }: { index: number }): Damage => ({ committed: [index, index] })
const commitRangeDamage = ({ first, last }: { first: number; last: number }): Damage => ({
  committed: [first, last],
})

/**
 * What breaking each rule puts at risk. The rules about keeping and recording a vote are absent: a lost vote does harm
 * only through a second vote, which is a finding of its own.
 */
const RISKS: DamageByRule = {
  TermIncreases: ({ term, oldTerm }) => ({ terms: [term, oldTerm] }),
  VotesOncePerTerm: termDamage,
  ElectedByMajority: ({ term }, candidate) => ({ ...termDamage({ term }), election: { candidate, term } }),
  OnlyLeaderSendsRequests: termDamage,
  ElectionSafety: termDamage,
  VotesForUpToDateLog: ({ peer, term }) => ({ election: { candidate: peer, term } }),
  LogIsKept: commitRangeDamage,
  DeletesOnlyConflicts: commitRangeDamage,
  LeaderAppendOnly: ({ first, last }) => storageDamage(first, last),
  ConsistencyCheck: ({ prev }) => storageDamage(prev.index, prev.index + 1),
  StoresEntries: ({ entry }) => storageDamage(entry.index),
  AppendsOnlyLeaderEntries: ({ index }) => storageDamage(index),
  AppendsInOwnTerm: ({ index }) => storageDamage(index),
  FollowerCommitIndex: ({ limit, commit }) => ({ committed: [limit + 1, commit] }),
  CommitsOwnTerm: commitDamage,
  CommitsOnMajority: commitDamage,
  AppliesCommitted: commitDamage,
  LogMatching: commitDamage,
  LeaderCompleteness: commitRangeDamage,
}

/** What a violation of each safety property shows to be damaged. */
const SYMPTOMS: DamageByRule = {
  ElectionSafety: termDamage,
  LogMatching: ({ term, index }) => ({ terms: [term, term], stored: [index, index] }),
  LeaderCompleteness: ({ index, term }, candidate) => ({
    ...commitDamage({ index }),
    election: { candidate, term },
  }),
  StateMachineSafety: commitDamage,
}

/** Only a run's first findings are tried as causes, so that the search stays linear in a very broken run. */
const MAX_POSSIBLE_CAUSES = 500

/**
 * Maps each finding with the severity `consequence` to the finding at the start of its chain of causes. A consequence
 * that nothing explains is left out.
 * @param findings In causal order, run by run.
 */
export function findRootCauses(findings: readonly TraceFinding[]): Map<TraceFinding, TraceFinding> {
  const roots = new Map<TraceFinding, TraceFinding>()
  let earlier: TraceFinding[] = []
  for (const finding of findings) {
    if (earlier[0]?.run !== finding.run) earlier = []
    const isConsequence = finding.severity === 'consequence'
    const cause = isConsequence ? earlier.find((suspect) => explains(suspect, finding)) : undefined
    if (cause !== undefined) roots.set(finding, roots.get(cause) ?? cause)
    if (earlier.length < MAX_POSSIBLE_CAUSES) earlier.push(finding)
  }
  return roots
}

/** Whether an earlier finding can be the cause of a consequence. A violation of the same rule is only a repetition. */
function explains(earlier: TraceFinding, consequence: TraceFinding): boolean {
  if (earlier.rule === consequence.rule) return false
  // A bug on the same line is taken to be the cause, except for a cleared vote, which does no harm by itself.
  if (earlier.line === consequence.line) return earlier.rule !== 'VoteIsKept'
  const risk = findDamage(RISKS, earlier)
  const symptom = findDamage(SYMPTOMS, consequence)
  return (
    overlap(risk.terms, symptom.terms) ||
    overlap(risk.stored, symptom.stored) ||
    overlap(risk.committed, symptom.committed) ||
    isSameElection(risk.election, symptom.election)
  )
}

function findDamage<Rule extends TraceRuleId>(table: DamageByRule, finding: TraceFinding<Rule>): Damage {
  return table[finding.rule]?.(finding.details, finding.node) ?? {}
}

const overlap = (a?: Range, b?: Range): boolean =>
  a !== undefined && b !== undefined && a[0] <= b[1] && b[0] <= a[1]

const isSameElection = (a: Damage['election'], b: Damage['election']): boolean =>
  a !== undefined && a.candidate === b?.candidate && a.term === b.term
