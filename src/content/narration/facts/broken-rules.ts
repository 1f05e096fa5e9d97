import { unreachable } from '../../../core/base/assert.ts'
import { formatNodeName } from '../../../core/base/ids.ts'
import type {
  InvariantViolation,
  InvariantViolationFact,
  RuleBrokenFact,
} from '../../../core/raft/model/facts.ts'
import type { BreakableRule } from '../../../core/raft/model/settings.ts'
import { boldText, formatPossessiveNodeName, type SentencePartInput } from '../sentence.ts'
import { createFactDescription, type FactFormatters } from './fact-description.ts'

/** Formatters for deliberately broken rules and the invariant violations they lead to (Raft Figure 3). */
export const BROKEN_RULE_FORMATTERS: FactFormatters<(RuleBrokenFact | InvariantViolationFact)['kind']> = {
  RuleBroken: ({ broken }) => createFactDescription('breaks a rule: it ', boldText(BROKEN_RULE_TEXT[broken])),
  Impossible: ({ what }) =>
    createFactDescription(
      ...describeImpossibility(what),
      ` Raft rules this out: ${describeInvariant(what)}.`,
    ),
}

/** A phrase for each Raft rule that can be deliberately broken, completing "S1 breaks a rule: it …". */
const BROKEN_RULE_TEXT: Readonly<Record<BreakableRule, string>> = {
  voteWithoutComparing: 'votes for a server with an older log',
  voteTwice: 'votes a second time in this term',
  forgetVote: 'has forgotten its vote',
  forgetTerm: 'has forgotten its term',
  commitOldTerms: 'commits an entry of an earlier term by counting',
  truncateAlways: 'erases entries without a conflict',
  skipConsistencyCheck: 'appends entries without checking the one before them',
  countMinority: 'counts a minority as a majority',
  applyUncommitted: 'applies entries that are not committed',
  readBeforeOwnEntry: 'starts a read before it has committed an entry of its own term',
  ignoreSnapshotBoundary: 'does not compare the last entry in its snapshot',
  acceptStaleSnapshot: 'installs a snapshot older than its committed state',
  keepOldVotes: 'keeps the votes of an earlier term',
  ignoreTermsInReplies: 'ignores a later term in a reply',
}

function describeImpossibility(violation: InvariantViolation): readonly SentencePartInput[] {
  switch (violation.kind) {
    case 'TwoLeaders':
      return [
        boldText(`heard from another leader of term ${violation.term}`),
        `: ${formatNodeName(violation.other)} leads it too.`,
      ]
    case 'LeaderOverwrites':
      return [
        boldText(`would overwrite its own entry ${violation.index}`),
        `, though it leads term ${violation.term}.`,
      ]
    case 'CommitMovesBack':
      return [
        boldText('would take back a commit'),
        `: its commitIndex would go from ${violation.from} to ${violation.to}.`,
      ]
    case 'VouchesForMore':
      return [
        boldText(
          `heard that ${formatNodeName(violation.follower)} has its entries up to ${violation.vouched}`,
        ),
        `, but its own log ends at entry ${violation.lastIndex}.`,
      ]
    case 'ErasesCommitted':
      return [
        boldText(`would erase its committed entry ${violation.index}`),
        `, because ${formatPossessiveNodeName(violation.leader)} entry there differs; it has committed up to ${violation.commitIndex}.`,
      ]
    case 'Contradiction':
      return [boldText('could not go on'), `, because this was not true: ${violation.assumed}.`]
    default:
      return unreachable(violation)
  }
}

function describeInvariant(violation: InvariantViolation): string {
  switch (violation.kind) {
    case 'TwoLeaders':
      return 'a server has one vote in a term, so a term has at most one leader (Election Safety)'
    case 'LeaderOverwrites':
      return 'a leader only adds to its log (Leader Append-Only)'
    case 'CommitMovesBack':
      return 'committed entries stay committed, so commitIndex only grows'
    case 'VouchesForMore':
      return 'a leader never removes an entry from its log (Leader Append-Only)'
    case 'ErasesCommitted':
      return 'a committed entry is in the log of every later leader (Leader Completeness)'
    case 'Contradiction':
      return 'it is always true where every rule is kept'
    default:
      return unreachable(violation)
  }
}
