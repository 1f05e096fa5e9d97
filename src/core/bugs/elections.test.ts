import { describe, expect, test } from 'vitest'
import { runChecked } from '../check/testing/checked-run.ts'
import {
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
} from '../raft/testing/server-test-bench.ts'
import { findSettingsWarnings } from '../scenario/settings/warnings.ts'
import type { Intervention } from '../simulation/model/script.ts'
import { crashServer, expireElectionTimer, isolateServer } from '../simulation/model/script-builders.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '../simulation/model/settings.ts'
import { ELECT_S1, restore, shortRun } from '../simulation/testing/short-scripts.ts'

/** S2 replaces S1, which can then reach S3. S3's reply to its next heartbeat arrives at 241 ms, with term 2. */
const deposeS1 = (settings: Partial<Settings>, ms: number) =>
  runChecked(
    shortRun(
      { settings },
      ELECT_S1,
      [100, isolateServer(1)],
      [110, expireElectionTimer(2)],
      [200, restore(1, 3), restore(3, 1)],
    ),
    ms,
  )

describe('a deposed leader that gets a reply with a higher term (§5.1)', () => {
  test('steps down', () => {
    expect(deposeS1({}, 241).run.world.hosts[0]?.server).toMatchObject({ role: 'follower', currentTerm: 2 })
  })

  test('stays in its term with ignoreTermsInReplies, which is safe', () => {
    const { run, violations } = deposeS1({ ignoreTermsInReplies: true }, 1500)
    expect(run.facts.find(({ fact }) => fact.kind === 'BugTriggered')?.at).toBe(241_000)
    expect(run.world.hosts[0]?.server).toMatchObject({ role: 'leader', currentTerm: 1 })
    expect(violations).toEqual([])
  })

  test('is warned about as a loss of progress, whatever the reads', () => {
    const warn = (changes: Partial<Settings>) =>
      findSettingsWarnings({ ...BASIC_CLUSTER_SETTINGS, ...changes }, []).map(({ sentence, unsafe }) => [
        sentence,
        unsafe,
      ])
    expect(warn({ ignoreTermsInReplies: true })).toEqual(warn({ neverBackUp: true }))
  })

  test('becomes a second leader of that term with leadInHigherTerm', () => {
    const { run, violations } = deposeS1({ leadInHigherTerm: true }, 241)
    expect(run.world.hosts[0]?.server).toMatchObject({ role: 'leader', currentTerm: 2 })
    expect(violations.map(({ kind }) => kind)).toContain('ElectionSafety')
  })
})

describe('with skipOwnVote', () => {
  const settings = { skipOwnVote: true }

  test('a candidate wins only with a majority of other servers', () => {
    const { run } = runChecked(shortRun({ settings }, ELECT_S1), 30)
    expect(run.factsOfKind('VoteCounted').map(({ votes }) => votes)).toEqual([1, 2])
    expect(run.factsOfKind('BecameLeader')).toMatchObject([{ voters: [2, 3] }])
  })

  test('a bare majority never elects anyone', () => {
    const { run, violations } = runChecked(shortRun({ settings }, [0, crashServer(3)], ELECT_S1), 5000)
    expect([run.factsOfKind('BecameLeader'), violations]).toEqual([[], []])
  })

  test('turning it off does not count a vote that was never cast', () => {
    const restore: Intervention = { kind: 'Change', settings: { skipOwnVote: false } }
    const script = shortRun(
      { settings },
      [1, crashServer(3), expireElectionTimer(1), expireElectionTimer(2)],
      [15, restore],
    )
    const { run } = runChecked(script, 100)
    expect(run.factsOfKind('VoteCounted')).toHaveLength(2)
    expect(run.factsOfKind('BecameLeader')).toEqual([])
  })
})

describe('two bugs that are safe alone do not add up to a second vote', () => {
  test('a vote that was cast in a later term does not count with ignoreTermsInReplies', () => {
    const bench = createCandidateBench({ term: 3, settings: { ignoreTermsInReplies: true } })
    bench.receive({ ...buildRequestVoteReply({ from: 2, term: 4 }), requestTerm: bench.server.currentTerm })
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 3 })
  })

  test('a candidate keeps its vote for a rival with skipOwnVote and retryInSameTerm', () => {
    const bench = createCandidateBench({ term: 3, settings: { skipOwnVote: true, retryInSameTerm: true } })
    bench.receive(buildRequestVote({ from: 2, term: 3 })).handle({ kind: 'ElectionTimeout' })
    expect(bench.server).toMatchObject({ currentTerm: 3, votedFor: 2 })
  })
})
