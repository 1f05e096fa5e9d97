import { SECTION_BY_BREAKABLE_RULE } from '../raft/broken-rules.ts'
import type { BreakableRule } from '../raft/settings.ts'
import type { SwitchSettingDefinition } from './setting-row.ts'

const broken = { kind: 'switch', unit: '', group: 'Rules you can break' } as const

const BREAKABLE_ROWS_WITHOUT_SOURCE: readonly (Omit<SwitchSettingDefinition, 'rule'> & {
  readonly key: BreakableRule
})[] = [
  {
    ...broken,
    key: 'voteWithoutComparing',
    number: 31,
    label: 'Vote without comparing logs',
    about:
      'A server votes for any candidate. A leader can then lack a committed entry, and erase it everywhere.',
  },
  {
    ...broken,
    key: 'voteTwice',
    number: 32,
    label: 'Vote twice in a term',
    about: 'A server votes for every candidate that asks. One term can then have two leaders.',
  },
  {
    ...broken,
    key: 'forgetVote',
    number: 33,
    label: 'Forget the vote on restart',
    about: 'A restarted server can vote again in the same term. That term can then have two leaders.',
  },
  {
    ...broken,
    key: 'forgetTerm',
    number: 34,
    label: 'Forget the term on restart',
    about: 'A restarted server begins at term 0, and can vote again in old terms.',
  },
  {
    ...broken,
    key: 'commitOldTerms',
    number: 35,
    label: 'Commit old entries by counting',
    about:
      'A leader commits an old entry once a majority has it. A later leader can still erase it (Figure 8).',
  },
  {
    ...broken,
    key: 'truncateAlways',
    number: 36,
    label: 'Truncate on every AppendEntries',
    about: 'A follower’s log ends where a message ends. A late message then erases newer entries.',
  },
  {
    ...broken,
    key: 'skipConsistencyCheck',
    number: 37,
    label: 'Skip the consistency check',
    about:
      'A follower appends entries without checking the one before them. Two logs can then differ in the middle.',
  },
  {
    ...broken,
    key: 'countMinority',
    number: 38,
    label: 'Count a minority as a majority',
    about:
      'One server less than a majority is enough. Two separate groups can each elect a leader and commit.',
  },
  {
    ...broken,
    key: 'applyUncommitted',
    number: 39,
    label: 'Apply before commit',
    about: 'Servers apply entries before they are committed. A later leader can still replace those entries.',
  },
  {
    ...broken,
    key: 'readBeforeOwnEntry',
    number: 40,
    label: 'Read before the first commit',
    about: 'A new leader answers a get before it knows what is committed. It can miss the latest put.',
  },
  {
    ...broken,
    key: 'ignoreSnapshotBoundary',
    number: 41,
    label: 'Ignore the last entry in a snapshot',
    about:
      'That entry is not compared with other logs. A server with only a snapshot votes for any candidate.',
  },
  {
    ...broken,
    key: 'acceptStaleSnapshot',
    number: 42,
    label: 'Accept a stale snapshot',
    about: 'A late snapshot sets a follower back. It loses entries that it had promised to keep.',
  },
  {
    ...broken,
    key: 'keepOldVotes',
    number: 43,
    label: 'Keep old votes in a new term',
    about:
      'A candidate counts the votes of its last election again. Those voters may now support another server.',
  },
  {
    ...broken,
    key: 'ignoreTermsInReplies',
    number: 44,
    label: 'Ignore higher terms in replies',
    about: 'A deposed leader counts refusals as confirmations. It keeps answering gets with old values.',
  },
]

/** The switches that each break one Raft rule when turned on. `rule` cites the section that states the rule. */
export const BREAKABLE_RULE_SETTINGS = BREAKABLE_ROWS_WITHOUT_SOURCE.map((row) => ({
  ...row,
  rule: SECTION_BY_BREAKABLE_RULE[row.key],
})) satisfies SwitchSettingDefinition[]
