import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { HandledInput } from '#core/simulation/history/notable-events.ts'

/** An evaluation of a rule, and the input that the server was handling. */
export interface DecidingRule {
  readonly handled: HandledInput
  readonly evaluation: RuleEvaluation
}

/**
 * Picks the rule that best explains what the servers did: a broken one, or else the most significant that took
 * effect, or else the last one evaluated. Returns `null` if no rule was evaluated.
 * @param preferred A rule that wins if it took effect, such as the one whose breakpoint paused playback.
 */
export function findDecidingRule(
  inputs: readonly HandledInput[],
  preferred: RuleId | null = null,
): DecidingRule | null {
  let best: DecidingRule | null = null
  let bestRank = -1
  for (const handled of inputs)
    for (const evaluation of handled.evaluations) {
      const rank = rankOf(evaluation, preferred)
      if (rank <= bestRank && bestRank !== -1) continue
      best = { handled, evaluation }
      bestRank = rank
    }
  return best
}

const DEFAULT_RANK = 2
/** How significant it is when a rule takes effect. The order follows that of captions, so that the two agree. */
const RANKS: Partial<Record<RuleId, number>> = {
  'follower.resetTimer': 0,
  'leader.send': 0,
  'pipeline.mode': 0,
  'leader.heartbeat': 1,
  'server.apply': 1,
  'server.persist': 1,
  'candidate.start': 3,
  'preVote.start': 3,
  'leader.commit': 3,
  'leader.ownTerm': 3,
  'installSnapshot.load': 3,
  'membership.adopt': 3,
  'preVote.majority': 4,
  'membership.stepDown': 4,
  'membership.force': 4,
  'appendEntries.truncate': 5,
  'candidate.majority': 5,
}

function rankOf(evaluation: RuleEvaluation, preferred: RuleId | null): number {
  if (evaluation.outcome === 'none') return -1
  if (evaluation.rule === preferred) return 7
  if (evaluation.outcome === 'broken') return 6
  // A new term is routine for a follower, but it deposes a leader or candidate.
  if (evaluation.rule === 'server.higherTerm')
    return evaluation.values.role === 'leader' || evaluation.values.role === 'candidate' ? 4 : 1
  return RANKS[evaluation.rule] ?? DEFAULT_RANK
}
