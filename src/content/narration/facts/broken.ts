import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { Impossibility, ImpossibleFact, RuleBrokenFact } from '../../../core/raft/facts.ts'
import type { BreakableRule } from '../../../core/raft/settings.ts'
import { of, type Piece, strong } from '../sentence.ts'
import { says, type Tellers } from './telling.ts'

/** Where a server broke a rule that can be broken, and what came of it that Figure 3 rules out. */
export const BROKEN: Tellers<(RuleBrokenFact | ImpossibleFact)['kind']> = {
  RuleBroken: ({ broken }) => says('breaks a rule: it ', strong(BREACHES[broken])),
  Impossible: ({ what }) => says(...happened(what), ` Raft rules this out: ${property(what)}.`),
}

/** What a server did. What the rule would have had it do is told with the section. */
const BREACHES: Readonly<Record<BreakableRule, string>> = {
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

function happened(what: Impossibility): readonly Piece[] {
  switch (what.kind) {
    case 'TwoLeaders':
      return [
        strong(`heard from another leader of term ${what.term}`),
        `: ${nameOf(what.other)} leads it too.`,
      ]
    case 'LeaderOverwrites':
      return [strong(`would overwrite its own entry ${what.index}`), `, though it leads term ${what.term}.`]
    case 'CommitMovesBack':
      return [
        strong('would take back a commit'),
        `: its commitIndex would go from ${what.from} to ${what.to}.`,
      ]
    case 'VouchesForMore':
      return [
        strong(`heard that ${nameOf(what.follower)} has its entries up to ${what.vouched}`),
        `, but its own log ends at entry ${what.lastIndex}.`,
      ]
    case 'ErasesCommitted':
      return [
        strong(`would erase its committed entry ${what.index}`),
        `, because ${of(what.leader)} entry there differs; it has committed up to ${what.commitIndex}.`,
      ]
    case 'Contradiction':
      return [strong('could not go on'), `, because this was not true: ${what.assumed}.`]
    default:
      return unreachable(what)
  }
}

function property(what: Impossibility): string {
  switch (what.kind) {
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
      return unreachable(what)
  }
}
