import { createReadStream, readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkTrace } from './checks/checker.ts'
import type { TraceFinding, TraceRuleId } from './checks/finding.ts'
import { readTraceFiles } from './parsing/read-files.ts'

type FaultyCase = readonly [name: string, rule: TraceRuleId, severity: TraceFinding['severity'], line: number]

const CASES_URL = new URL('testing/cases/', import.meta.url)

/** Hand-written traces of correct programs, and what is unusual about each. */
const CORRECT_CASES = [
  ['dummy-entry-at-index-one', 'the dummy entry has index 1'],
  ['dummy-entry-term-minus-one', 'the dummy entry has term -1'],
  ['etcd-acknowledges-less', 'a reply acknowledges less than its request carried'],
  ['etcd-log-gap-is-no-snapshot', 'an entry is not logged'],
  ['heartbeat-prev-minus-one', 'one heartbeat uses -1 for no previous entry'],
  ['message-term-other-name', 'requests call their term leaderTerm or candidateTerm'],
  ['messages-only-correct', 'there are messages but no states'],
  ['new-leader-adds-member', 'one line shows both an election and a new member'],
  ['next-run-files-concatenated', 'two clusters are in one file per server'],
  ['next-run-late-line', 'a line of the first cluster follows the next one’s starts'],
  ['next-run-timeout-between-starts', 'a timer fires before the next cluster has fully started'],
  ['server-starts-after-first-commit', 'a majority needs a server that started late'],
  ['snapshot-installed-after-handler', 'a snapshot is installed after its handler returned'],
  ['snapshot-keeps-dummy', 'the dummy entry carries the snapshot’s term'],
  ['snapshot-without-snap-field', 'logs are compacted without a snap field'],
  ['snapshot-without-snap-then-election', 'a candidate’s log is compacted without a snap field'],
  ['state-fields-of-wrong-type', 'some state fields cannot be read'],
  ['terms-start-at-minus-one', 'the first leader has term 0'],
] as const

/** Hand-written traces with one fault, and their first finding. */
const FAULTY_CASES: readonly FaultyCase[] = [
  ['candidate-ignores-leader', 'CandidateStepsDown', 'warning', 8],
  ['command-mentions-config', 'CommitsOnMajority', 'problem', 9],
  ['commit-by-minority-times-swapped', 'CommitsOnMajority', 'problem', 12],
  ['commit-by-minority', 'CommitsOnMajority', 'problem', 9],
  ['elected-by-stale-vote', 'ElectedByMajority', 'problem', 7],
  ['etcd-log-two-votes', 'VotesOncePerTerm', 'problem', 6],
  ['higher-term-ignored-once', 'AdoptsHigherTerm', 'warning', 11],
  ['leader-clears-own-vote', 'VoteIsKept', 'warning', 6],
  ['liveness-same-refusal-forever', 'NextIndexBacksOff', 'warning', 11],
  ['liveness-timeout-despite-heartbeats', 'HeartbeatResetsTimer', 'warning', 12],
  ['messages-only-two-votes', 'VotesOncePerTerm', 'problem', 7],
  ['state-fields-named-as-in-paper', 'ElectionSafety', 'consequence', 5],
  ['type-append-entry-unchecked', 'ConsistencyCheck', 'problem', 9],
  ['type-dict-unchecked', 'ConsistencyCheck', 'problem', 9],
  ['vote-changes-without-replies', 'VotesOncePerTerm', 'problem', 7],
]

/** Runs of an independent Raft implementation, in nine logging styles. */
const CORRECT_RUNS = ['correct.2', 'correct.6', 'correct.12', 'correct.18', 'correct.21', 'correct.22']

/** Runs of the same implementation with one planted bug. The line is where it first departs from Raft. */
const FAULTY_RUNS: readonly FaultyCase[] = [
  ['append-duplicates.1', 'AppendsOnlyLeaderEntries', 'problem', 233],
  ['apply-on-append.1', 'AppliesCommitted', 'problem', 108],
  ['candidate-ignores-append.1', 'CandidateStepsDown', 'warning', 155],
  ['candidate-no-term-bump.1', 'ElectionIncrementsTerm', 'warning', 703],
  ['commit-any-term.1', 'CommitsOwnTerm', 'problem', 1371],
  ['commit-as-follower.1', 'FollowerCommitIndex', 'problem', 117],
  ['commit-min-last-log.1', 'FollowerCommitIndex', 'problem', 331],
  ['compact-uncommitted.1', 'CommitsOnMajority', 'problem', 104],
  ['compaction-drops-tail.1', 'DeletesOnlyConflicts', 'problem', 432],
  ['compare-length-only.1', 'GrantsVote', 'warning', 546],
  ['elected-as-follower.1', 'ElectedAsCandidate', 'warning', 682],
  ['election-uses-commit.1', 'RequestVoteMatchesLog', 'warning', 1048],
  ['follower-appends-proposal.1', 'AppendsOnlyLeaderEntries', 'problem', 62],
  ['leader-drops-tail.1', 'DeletesOnlyConflicts', 'problem', 663],
  ['log-not-persisted.1', 'LogIsKept', 'problem', 334],
  ['match-equals-last-index.1', 'CommitsOnMajority', 'problem', 873],
  ['no-conflict-detect.1', 'StoresEntries', 'problem', 1671],
  ['no-step-down-on-response.1', 'AdoptsHigherTerm', 'warning', 288],
  ['no-term-update-on-denied-vote.1', 'AdoptsHigherTerm', 'warning', 1078],
  ['propose-old-term.1', 'AppendsInOwnTerm', 'problem', 79],
  ['restart-keeps-role.1', 'StartsAsFollower', 'warning', 1734],
  ['snapshot-boundary-forgotten.1', 'AcceptsMatchingEntries', 'warning', 527],
  ['snapshot-discards-suffix.1', 'DeletesOnlyConflicts', 'problem', 591],
  ['snapshot-installs-stale.1', 'DeletesOnlyConflicts', 'problem', 338],
  ['snapshot-match-last.1', 'CommitsOnMajority', 'problem', 287],
  ['truncate-on-any-append.1', 'DeletesOnlyConflicts', 'problem', 545],
  ['vote-not-persisted.1', 'VoteIsKept', 'problem', 993],
  ['vote-twice.1', 'VotesOncePerTerm', 'problem', 116],
  ['votes-counter.1', 'ElectedByMajority', 'problem', 322],
]

async function checkCase(name: string) {
  const { trace, isWhole } = await readTraceFiles([
    { name, open: () => createReadStream(new URL(name, CASES_URL)) },
  ])
  expect(isWhole).toBe(true)
  expect(trace.events.length).toBeGreaterThan(0)
  return checkTrace(trace).findings.map(({ rule, severity, line }) => ({ rule, severity, line }))
}

describe('a hand-written trace', () => {
  test.each(CORRECT_CASES)('%s is clean, though %s', async (name) => {
    expect(await checkCase(`${name}.ndjson`)).toEqual([])
  })

  test.each(FAULTY_CASES)('%s breaks %s, which is a %s at line %i', async (name, rule, severity, line) => {
    const findings = await checkCase(`${name}.ndjson`)
    expect(findings[0]).toEqual({ rule, severity, line })
    expect(findings.filter((other) => other.rule !== rule || other.severity !== severity)).toEqual([])
  })
})

describe('a run of an independent implementation', { tags: 'slow' }, () => {
  test.each(CORRECT_RUNS)('%s is clean', async (name) => {
    expect(await checkCase(`generated/${name}.ndjson.gz`)).toEqual([])
  })

  test.each(FAULTY_RUNS)(
    '%s first breaks %s, which is a %s at line %i',
    async (name, rule, severity, line) => {
      expect((await checkCase(`generated/${name}.ndjson.gz`))[0]).toEqual({ rule, severity, line })
    },
  )
})

test('every trace file has an expected result', () => {
  const files = [CASES_URL, new URL('generated/', CASES_URL)].flatMap((folder) => readdirSync(folder))
  const names = files.filter((file) => file.includes('.ndjson')).map((file) => file.split('.ndjson')[0])
  const listed = [...CORRECT_CASES, ...FAULTY_CASES, ...FAULTY_RUNS].map(([name]) => name)
  expect(names.sort()).toEqual([...listed, ...CORRECT_RUNS].sort())
})
