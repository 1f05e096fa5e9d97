import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { BrokenAssumption, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import type { FactDescription } from './fact-description.ts'

/**
 * Describes the failed invariant that halted a server, and why Raft did not prevent it. Correct Raft rules such states
 * out (Figure 3), so it takes a deliberate bug or a broken assumption, such as a disk that loses data.
 */
export function describeImpossibility(
  { invariant, brokenAssumption }: FactOfKind<'Impossible'>,
  server: ServerId,
): FactDescription {
  // If the run broke one of Raft's assumptions, blame that. Otherwise, cite the guarantee that correct Raft gives.
  const explainCause = (guarantee: Claim) =>
    brokenAssumption ? BROKEN_ASSUMPTION_CLAIMS[brokenAssumption] : guarantee
  switch (invariant.kind) {
    case 'TwoLeaders':
      return {
        statement: claim('twoLeaders', '{server} <b>heard from {other}, another leader of term {term}</b>.', {
          server,
          term: invariant.term,
          other: invariant.other,
        }),
        explanation: [
          explainCause(
            remark(
              'Correct Raft rules this out: a server has one vote per term, so a term has at most one leader (Election Safety).',
            ),
          ),
        ],
      }
    case 'CommitMovesBack':
      return {
        statement: claim('commitMovesBack', '{server} <b>would forget a commit</b>.', { server }),
        explanation: [
          claim('commitMovesBack', 'Its commitIndex would go from {from} to {to}.', {
            from: invariant.from,
            to: invariant.to,
          }),
          explainCause(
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
          {
            server,
            follower: invariant.follower,
            index: invariant.acknowledged,
            lastIndex: invariant.lastIndex,
          },
        ),
        explanation: [
          explainCause(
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
          { server, index: invariant.index, leader: invariant.leader },
        ),
        explanation: [
          claim('erasedCommitIndex', 'Its commitIndex is {index}.', { index: invariant.commitIndex }),
          explainCause(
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
          { server, assertion: invariant.assumed },
        ),
        explanation: [
          explainCause(
            remark('Correct Raft rules this out: the assertion holds as long as every rule is followed.'),
          ),
        ],
      }
    default:
      return unreachable(invariant)
  }
}

/**
 * Why Raft's guarantees do not apply to the run: the user changed a server or message by hand in an unsafe way, a disk
 * lost data, or an operator replaced the configuration without the old quorum's consent.
 */
const BROKEN_ASSUMPTION_CLAIMS: Readonly<Record<BrokenAssumption, Claim>> = {
  UnsafeEdit: claim('haltedAfterEdit', 'Raft cannot prevent this after an edit that it does not tolerate.'),
  DataLoss: claim('haltedAfterDataLoss', 'Raft cannot prevent this after a disk has lost data.'),
  ForcedConfiguration: claim(
    'haltedAfterForcing',
    'Raft cannot prevent this after a configuration was forced.',
  ),
}
