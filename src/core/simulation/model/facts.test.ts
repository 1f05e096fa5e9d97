import { describe, expect, test } from 'vitest'
import { millis } from '../../base/ids.ts'
import { RunChecker } from '../../check/run-checker.ts'
import { SimulationHistory } from '../history/history.ts'
import { RecordingTestSimulation } from '../testing/observed-run.ts'
import { RARE_RUNS } from '../testing/rare-runs.ts'

function play(name: keyof typeof RARE_RUNS): RecordingTestSimulation {
  const setup = RARE_RUNS[name]
  const run = new RecordingTestSimulation(setup)
  return run.until((setup.script.at(-1)?.at ?? 0) / 1000 + 400)
}

describe('a reason names one situation', () => {
  test('a leader ignores a reply from a server that it has removed, and stays leader', () => {
    const run = new RecordingTestSimulation(RARE_RUNS.removedWhileReplying).until(100)
    const ignored = run.facts.filter(({ fact }) => fact.kind === 'AppendReplyIgnored' && fact.follower === 3)
    expect(ignored.at(-1)).toMatchObject({ at: millis(91), fact: { server: 1, why: 'Removed' } })
    expect(run.leaders()).toEqual([1])
  })

  test.each([
    ['catchUpIsAbandoned', { kind: 'AppendReplyIgnored', follower: 4, why: 'NotAMember' }],
    ['catchUpIsAbandoned', { kind: 'ChangeHeld', why: 'CatchingUp' }],
    ['preVoteIsWon', { kind: 'VoteReplyIgnored', why: 'PreVoteOver' }],
    ['timeoutNowReachesLearner', { kind: 'TimeoutNowIgnored', why: 'Learner' }],
    ['requestOutlivesItsReply', { kind: 'CommandSkipped', why: 'Closed' }],
    ['refusalIsOvertaken', { kind: 'NextBackedUp', to: 2, why: 'ToMatchIndex' }],
    ['restartDuringSnapshot', { kind: 'SnapshotSent', offset: 0, why: 'ChunkMissing' }],
  ] as const)('%s reports %o', (name, fact) => {
    expect(play(name).factsOfKind(fact.kind)).toContainEqual(expect.objectContaining(fact))
  })
})

describe('an entry is committed once, however many leaders learn of it', () => {
  test('a new leader commits its no-op, and only learns of the entry before it', () => {
    const run = play('committedTwice')
    const [, first, second] = run.factsOfKind('Committed')
    expect(first).toMatchObject({ server: 1, first: 2, last: 2 })
    expect(first).not.toHaveProperty('committedBefore')
    expect(second).toMatchObject({ first: 2, last: 3, committedBefore: 2 })
    expect(run.factsOfKind('NoOpAppended').at(-1)).toMatchObject({ index: 3, alreadyCommitted: true })
  })

  test('a deposed leader’s late commit is not one to jump to', () => {
    const run = play('deposedLeaderCommitsLate')
    expect(run.factsOfKind('Committed').slice(1)).toMatchObject([
      { server: 2, first: 2, last: 3 },
      { server: 2, first: 4, last: 4 },
      { server: 1, first: 2, last: 2, committedBefore: 2 },
    ])
    expect(run.factsOfKind('NoOpAppended').at(-1)).not.toHaveProperty('alreadyCommitted')
    const history = new SimulationHistory(run.world.setup, (world) => new RunChecker(world))
    history.seek(history.findPreviousEvent('commit', run.world.eventCount) + 1)
    expect(history.lastEvent?.facts).toContainEqual(expect.objectContaining({ kind: 'Committed', last: 4 }))
  })

  test('a new leader postpones a change behind one that is committed already', () => {
    expect(play('changeIsCommittedUnnoticed').factsOfKind('ChangeHeld').at(0)).toMatchObject({
      server: 2,
      why: 'AnotherChange',
      alreadyCommitted: true,
    })
  })

  test('a held entry is not committed just because another one is committed at its index', () => {
    const run = play('heldEntryWasOverwritten')
    const held = run.factsOfKind('CommitHeld').at(-1)
    expect(run.world.highestCommitIndex).toBe(3)
    expect(held).toMatchObject({ server: 1, index: 2, entryTerm: 2 })
    expect(held).not.toHaveProperty('alreadyCommitted')
  })
})
