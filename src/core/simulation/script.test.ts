import { describe, expect, it } from 'vitest'
import { serverId } from '../base/ids.ts'
import type { Intervention } from './script.ts'
import { hasBrokenRaftAssumptions } from './script.ts'
import type { Settings } from './settings.ts'
import { createTestSimulationConfig, scriptItemAt } from './testing/observed-run.ts'

const isBroken = (
  settings: Partial<Settings>,
  acts: readonly Intervention[] = [],
  scriptDone = acts.length,
) =>
  hasBrokenRaftAssumptions({
    setup: createTestSimulationConfig({ settings, script: acts.map((act, i) => scriptItemAt(i, act)) }),
    scriptDone,
  })

const change = (settings: Partial<Settings>): Intervention => ({ kind: 'Change', settings })

describe('hasBrokenRaftAssumptions', () => {
  it.each<[Partial<Settings>, boolean]>([
    [{}, false],
    [{ sessions: false, reads: 'local' }, false],
    [{ forgetVote: true }, true],
    [{ membership: 'jump' }, true],
    [{ membership: 'single', changeAfterOwnEntry: false }, true],
    [{ membership: 'joint', changeAfterOwnEntry: false }, false],
  ])('%j: %s', (settings, broken) => {
    expect(isBroken(settings)).toBe(broken)
    expect(isBroken({}, [change(settings)])).toBe(broken)
  })

  it('is true after a storage fault', () => {
    const act = { kind: 'RestartWithout', server: serverId(1), loses: 'vote' } as const
    expect(isBroken({}, [act], 0)).toBe(false)
    expect(isBroken({}, [act])).toBe(true)
  })

  it('stays true after a broken rule is restored', () => {
    const acts = [change({ voteTwice: true }), change({ voteTwice: false })]
    expect([0, 1, 2].map((done) => isBroken({}, acts, done))).toEqual([false, true, true])
  })

  it('detects two changes that are unsafe only in combination', () => {
    const joint = { membership: 'joint' } as const
    expect(isBroken(joint, [change({ changeAfterOwnEntry: false })])).toBe(false)
    const acts = [change({ changeAfterOwnEntry: false }), change({ membership: 'single' })]
    expect(isBroken(joint, acts)).toBe(true)
  })
})
