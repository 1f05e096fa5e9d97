import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { BrokenAssumption, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import type { FactDescription } from './fact-description.ts'

/** Describes the failed invariant that halted a server, and why Raft did not prevent it. */
export function describeImpossibility(
  { what, brokenAssumption }: FactOfKind<'Impossible'>,
  server: ServerId,
): FactDescription {
  const explain = (guarantee: Claim) =>
    brokenAssumption ? BROKEN_ASSUMPTION_CLAIMS[brokenAssumption] : guarantee
  switch (what.kind) {
    case 'TwoLeaders':
      return {
        statement: claim('twoLeaders', '{server} <b>heard from {other}, another leader of term {term}</b>.', {
          server,
          term: what.term,
          other: what.other,
        }),
        explanation: [
          explain(
            remark(
              'Correct Raft rules this out: a server has one vote per term, so a term has at most one leader (Election Safety).',
            ),
          ),
        ],
      }
    case 'CommitMovesBack':
      return {
        statement: claim('commitMovesBack', '{server} <b>would undo a commit</b>.', { server }),
        explanation: [
          claim('commitMovesBack', 'Its commitIndex would go from {from} to {to}.', {
            from: what.from,
            to: what.to,
          }),
          explain(
            remark(
              'Correct Raft rules this out: committed entries stay committed, so commitIndex only increases.',
            ),
          ),
        ],
      }
    case 'AcknowledgedPastLog':
      return {
        statement: claim(
          'acknowledgedPastLog',
          '{server} <b>learned that {follower} has replicated the log up to entry {index}</b>, but {server}’s own log ends at entry {lastIndex}.',
          { server, follower: what.follower, index: what.acknowledged, lastIndex: what.lastIndex },
        ),
        explanation: [
          explain(
            remark(
              'Correct Raft rules this out: a leader never removes an entry from its log (Leader Append-Only).',
            ),
          ),
        ],
      }
    case 'ErasesCommitted':
      return {
        statement: claim(
          'erasesCommitted',
          '{server} <b>would delete its committed entry {index}</b>, which conflicts with {leader}’s entry.',
          { server, index: what.index, leader: what.leader },
        ),
        explanation: [
          claim('erasedCommitIndex', 'Its commitIndex is {index}.', { index: what.commitIndex }),
          explain(
            remark(
              'Correct Raft rules this out: a committed entry is in the log of every later leader (Leader Completeness).',
            ),
          ),
        ],
      }
    case 'Contradiction':
      return {
        statement: claim(
          'contradiction',
          '{server} <b>could not continue</b>, because an assertion failed: “{assertion}”.',
          { server, assertion: what.assumed },
        ),
        explanation: [
          explain(
            remark('Correct Raft rules this out: the assertion holds as long as every rule is followed.'),
          ),
        ],
      }
    default:
      return unreachable(what)
  }
}

const BROKEN_ASSUMPTION_CLAIMS: Readonly<Record<BrokenAssumption, Claim>> = {
  UnsafeEdit: claim('haltedAfterEdit', 'Raft cannot prevent this after an edit that it does not tolerate.'),
  DataLoss: claim('haltedAfterDataLoss', 'Raft cannot prevent this after a disk has lost data.'),
  ForcedConfiguration: claim(
    'haltedAfterForcing',
    'Raft cannot prevent this after a configuration was forced.',
  ),
}
