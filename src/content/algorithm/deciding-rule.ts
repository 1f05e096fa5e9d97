import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { HandledInput } from '#core/simulation/history/notable-events.ts'

/** An evaluation of a rule, and the input that the server was handling. */
export interface DecidingRule {
  readonly handled: HandledInput
  readonly evaluation: RuleEvaluation
}

/**
 * Picks the rule that best explains what the servers did: a broken one, or else the most significant that took effect,
 * or else the last one evaluated. The Algorithm panel and the ring emphasize it. Returns `null` if no rule was
 * evaluated.
 * @param preferred A rule that wins if it took effect, such as the one whose breakpoint paused playback.
 */
export function findDecidingRule(
  inputs: readonly HandledInput[],
  preferred: RuleId | null = null,
): DecidingRule | null {
  let best: DecidingRule | null = null
  let bestRank = NO_EFFECT_RANK
  for (const handled of inputs)
    for (const evaluation of handled.evaluations) {
      const rank = rankOf(evaluation, preferred)
      // The earlier rule wins a tie, except among rules without effect, where the later one does.
      if (rank > bestRank || bestRank === NO_EFFECT_RANK) {
        best = { handled, evaluation }
        bestRank = rank
      }
    }
  return best
}

// How significant an evaluation is. The highest rank wins.
const NO_EFFECT_RANK = -1
const BACKGROUND_RANK = 0
const ROUTINE_RANK = 1
const DEFAULT_RANK = 2
const PROGRESS_RANK = 3
const MAJOR_RANK = 4
const DECISIVE_RANK = 5
const BROKEN_RANK = 6
const PREFERRED_RANK = 7

/**
 * The rank of each rule when it takes effect. A rule that is not listed has `DEFAULT_RANK`. The order roughly follows
 * the priorities of playback's captions, so that an event's caption and its emphasized rule tend to agree.
 */
const RANKS: Partial<Record<RuleId, number>> = {
  'follower.resetTimer': BACKGROUND_RANK,
  'leader.send': BACKGROUND_RANK,
  'pipeline.mode': BACKGROUND_RANK,
  'leader.heartbeat': ROUTINE_RANK,
  'server.apply': ROUTINE_RANK,
  'server.persist': ROUTINE_RANK,
  'candidate.start': PROGRESS_RANK,
  'preVote.start': PROGRESS_RANK,
  'leader.commit': PROGRESS_RANK,
  'leader.ownTerm': PROGRESS_RANK,
  'installSnapshot.load': PROGRESS_RANK,
  'membership.adopt': PROGRESS_RANK,
  'preVote.majority': MAJOR_RANK,
  'membership.stepDown': MAJOR_RANK,
  'membership.force': MAJOR_RANK,
  'appendEntries.truncate': DECISIVE_RANK,
  'candidate.majority': DECISIVE_RANK,
}

function rankOf(evaluation: RuleEvaluation, preferred: RuleId | null): number {
  if (evaluation.outcome === 'none') return NO_EFFECT_RANK
  if (evaluation.rule === preferred) return PREFERRED_RANK
  if (evaluation.outcome === 'broken') return BROKEN_RANK
  // A new term is routine for a follower, but it deposes a leader or candidate.
  if (evaluation.rule === 'server.higherTerm') {
    const { role } = evaluation.values
    return role === 'leader' || role === 'candidate' ? MAJOR_RANK : ROUTINE_RANK
  }
  return RANKS[evaluation.rule] ?? DEFAULT_RANK
}
