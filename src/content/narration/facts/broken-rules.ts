import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { InvariantViolationFact, RuleBrokenFact } from '#core/raft/model/facts.ts'
import type { BreakableRule } from '#core/raft/model/settings.ts'
import { tSentence } from '../sentence.ts'
import type { FactDescription, FactFormatters, FactOfKind } from './fact-description.ts'

/** Formatters for deliberately broken rules and the invariant violations they lead to (Raft Figure 3). */
export const BROKEN_RULE_FORMATTERS: FactFormatters<(RuleBrokenFact | InvariantViolationFact)['kind']> = {
  RuleBroken: ({ broken }, server) => ({ statement: tSentence(BROKEN_RULE_MESSAGES[broken], { server }) }),
  Impossible: describeImpossibility,
}

const BROKEN_RULE_MESSAGES: Readonly<Record<BreakableRule, string>> = {
  voteWithoutComparing: msg(
    '{server} breaks a rule: it <b>votes for a server with a less up-to-date log</b>.',
  ),
  voteTwice: msg('{server} breaks a rule: it <b>votes a second time in this term</b>.'),
  forgetVote: msg('{server} breaks a rule: it <b>has forgotten its vote</b>.'),
  forgetTerm: msg('{server} breaks a rule: it <b>has forgotten its term</b>.'),
  commitOldTerms: msg(
    '{server} breaks a rule: it <b>commits an entry from an earlier term by counting replicas</b>.',
  ),
  truncateAlways: msg('{server} breaks a rule: it <b>deletes entries that do not conflict</b>.'),
  skipConsistencyCheck: msg(
    '{server} breaks a rule: it <b>appends entries without checking the preceding entry</b>.',
  ),
  countMinority: msg('{server} breaks a rule: it <b>counts a minority as a majority</b>.'),
  applyUncommitted: msg('{server} breaks a rule: it <b>applies entries that are not committed</b>.'),
  readBeforeOwnEntry: msg(
    '{server} breaks a rule: it <b>starts a read before it has committed an entry from its own term</b>.',
  ),
  ignoreSnapshotBoundary: msg(
    '{server} breaks a rule: it <b>ignores the snapshot’s last entry when comparing logs</b>.',
  ),
  acceptStaleSnapshot: msg(
    '{server} breaks a rule: it <b>installs a snapshot older than its committed state</b>.',
  ),
  keepOldVotes: msg('{server} breaks a rule: it <b>keeps votes from an earlier term</b>.'),
  ignoreTermsInReplies: msg('{server} breaks a rule: it <b>ignores a higher term in a reply</b>.'),
}

function describeImpossibility({ what }: FactOfKind<'Impossible'>, server: string): FactDescription {
  switch (what.kind) {
    case 'TwoLeaders':
      return {
        statement: tSentence('{server} <b>heard from {other}, another leader of term {term}</b>.', {
          server,
          term: what.term,
          other: formatNodeName(what.other),
        }),
        explanation: [
          t(
            'Raft rules this out: a server has one vote per term, so a term has at most one leader (Election Safety).',
          ),
        ],
      }
    case 'LeaderOverwrites':
      return {
        statement: tSentence(
          '{server} <b>would overwrite its own entry {index}</b>, although it is the leader of term {term}.',
          { server, index: what.index, term: what.term },
        ),
        explanation: [t('Raft rules this out: a leader only appends to its log (Leader Append-Only).')],
      }
    case 'CommitMovesBack':
      return {
        statement: tSentence('{server} <b>would undo a commit</b>.', { server }),
        explanation: [
          t('Its commitIndex would go from {from} to {to}.', { from: what.from, to: what.to }),
          t('Raft rules this out: committed entries stay committed, so commitIndex only increases.'),
        ],
      }
    case 'VouchesForMore':
      return {
        statement: tSentence(
          '{server} <b>learned that {follower} has replicated the log up to entry {index}</b>, but {server}’s own log ends at entry {lastIndex}.',
          { server, follower: formatNodeName(what.follower), index: what.vouched, lastIndex: what.lastIndex },
        ),
        explanation: [
          t('Raft rules this out: a leader never removes an entry from its log (Leader Append-Only).'),
        ],
      }
    case 'ErasesCommitted':
      return {
        statement: tSentence(
          '{server} <b>would delete its committed entry {index}</b>, which conflicts with {leader}’s entry.',
          { server, index: what.index, leader: formatNodeName(what.leader) },
        ),
        explanation: [
          t('Its commitIndex is {index}.', { index: what.commitIndex }),
          t(
            'Raft rules this out: a committed entry is in the log of every later leader (Leader Completeness).',
          ),
        ],
      }
    case 'Contradiction':
      return {
        statement: tSentence(
          '{server} <b>could not continue</b>, because an assertion failed: “{assertion}”.',
          { server, assertion: what.assumed },
        ),
        explanation: [t('Raft rules this out: the assertion holds as long as every rule is followed.')],
      }
    default:
      return unreachable(what)
  }
}
