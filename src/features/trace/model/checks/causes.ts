// Links a violation of a property in Figure 3 to the earlier bug that explains it. Coming first is no
// evidence: the two must be on one line, or concern the same election or the same entry.

import type { TraceFinding, TraceFindingDetails, TraceRuleId } from './finding.ts'

/** An inclusive range of terms or of log indexes. */
type Range = readonly [first: number, last: number]

/** What a finding puts at risk, or shows to be damaged. */
interface Damage {
  /** The terms that may have two leaders. */
  readonly terms?: Range
  /** A server that may lead a term without a committed entry. */
  readonly election?: { readonly candidate: number; readonly term: number | null }
  /** The entries that may differ between logs, although their index and term agree. */
  readonly stored?: Range
  /** The entries that may be lost after they were taken for committed. */
  readonly committed?: Range
}

type DamageByRule = {
  readonly [Rule in TraceRuleId]?: (details: TraceFindingDetails<Rule>, node: number) => Damage
}

const inTerm = ({ term }: { term: number }): Damage => ({ terms: [term, term] })
const storedAt = (first: number, last = first): Damage => ({
  stored: [first, last],
  committed: [first, last],
})
const atIndex = ({ index }: { index: number }): Damage => ({ committed: [index, index] })
const atIndexes = ({ first, last }: { first: number; last: number }): Damage => ({ committed: [first, last] })

/** A vote that is cleared or not recorded does harm only through a second vote, which is a finding of its own. */
const RISKS: DamageByRule = {
  TermIncreases: ({ term, oldTerm }) => ({ terms: [term, oldTerm] }),
  VotesOncePerTerm: inTerm,
  ElectedByMajority: ({ term }, candidate) => ({ ...inTerm({ term }), election: { candidate, term } }),
  OnlyLeaderSendsRequests: inTerm,
  ElectionSafety: inTerm,
  VotesForUpToDateLog: ({ peer, term }) => ({ election: { candidate: peer, term } }),
  LogIsKept: atIndexes,
  DeletesOnlyConflicts: atIndexes,
  LeaderAppendOnly: ({ first, last }) => storedAt(first, last),
  ConsistencyCheck: ({ prev }) => storedAt(prev.index, prev.index + 1),
  StoresEntries: ({ entry }) => storedAt(entry.index),
  AppendsOnlyLeaderEntries: ({ index }) => storedAt(index),
  AppendsInOwnTerm: ({ index }) => storedAt(index),
  FollowerCommitIndex: ({ limit, commit }) => ({ committed: [limit + 1, commit] }),
  CommitsOwnTerm: atIndex,
  CommitsOnMajority: atIndex,
  AppliesCommitted: atIndex,
  LogMatching: atIndex,
  LeaderCompleteness: atIndexes,
}

const SYMPTOMS: DamageByRule = {
  ElectionSafety: inTerm,
  LogMatching: ({ term, index }) => ({ terms: [term, term], stored: [index, index] }),
  LeaderCompleteness: ({ index, term }, candidate) => ({
    ...atIndex({ index }),
    election: { candidate, term },
  }),
  StateMachineSafety: atIndex,
}

/** Keeps the search linear in a run that is broken throughout. */
const MAX_POSSIBLE_CAUSES = 500

/**
 * Maps each violation of a property in Figure 3 to the finding at the start of its chain of causes. One that nothing
 * explains is left out.
 * @param findings In causal order, run by run.
 */
export function findRootCauses(findings: readonly TraceFinding[]): Map<TraceFinding, TraceFinding> {
  const roots = new Map<TraceFinding, TraceFinding>()
  let earlier: TraceFinding[] = []
  for (const finding of findings) {
    if (earlier[0]?.run !== finding.run) earlier = []
    const isConsequence = finding.severity === 'consequence'
    const cause = isConsequence ? earlier.find((other) => explains(other, finding)) : undefined
    if (cause !== undefined) roots.set(finding, roots.get(cause) ?? cause)
    if (earlier.length < MAX_POSSIBLE_CAUSES) earlier.push(finding)
  }
  return roots
}

/** A repetition of the same violation is not its consequence. */
function explains(earlier: TraceFinding, consequence: TraceFinding): boolean {
  if (earlier.rule === consequence.rule) return false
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
