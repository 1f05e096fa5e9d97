import { describe, expect, it } from 'vitest'
import { serverId } from '../../base/ids.ts'
import type { Intervention } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'
import { createTestSimulationConfig, scriptItemAt } from '../testing/observed-run.ts'
import { hasBrokenRaftAssumptions } from './intervention-traits.ts'
import { renameServers } from './rename-servers.ts'

const isBroken = (
  settings: Partial<Settings>,
  acts: readonly Intervention[] = [],
  interventionCount = acts.length,
) =>
  hasBrokenRaftAssumptions({
    setup: createTestSimulationConfig({ settings, script: acts.map((act, i) => scriptItemAt(i, act)) }),
    interventionCount,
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

  it('stays true after a bug is turned off', () => {
    const acts = [change({ voteTwice: true }), change({ voteTwice: false })]
    expect([0, 1, 2].map((done) => isBroken({}, acts, done))).toEqual([false, true, true])
  })

  it('is false if a bug is turned off at time 0, before it was ever in effect', () => {
    expect(isBroken({ voteTwice: true }, [change({ voteTwice: false })])).toBe(false)
  })

  it('detects two changes that are unsafe only in combination', () => {
    const joint = { membership: 'joint' } as const
    expect(isBroken(joint, [change({ changeAfterOwnEntry: false })])).toBe(false)
    const acts = [change({ changeAfterOwnEntry: false }), change({ membership: 'single' })]
    expect(isBroken(joint, acts)).toBe(true)
  })
})

describe('renameServers', () => {
  const withoutS2 = (act: unknown) =>
    renameServers(act as Intervention, (id) => (id === 2 ? null : serverId(id > 2 ? id - 1 : id)))

  it.each([
    [
      { kind: 'Cut', from: 1, to: 3 },
      { kind: 'Cut', from: 1, to: 2 },
    ],
    [{ kind: 'Cut', from: 1, to: 2 }, null],
    [
      { kind: 'Partition', groups: [[2], [3, 1]] },
      { kind: 'Partition', groups: [[2, 1]] },
    ],
    [{ kind: 'ChangeMembers', add: [], remove: [2] }, null],
    [{ kind: 'ForceConfiguration', survivors: [2] }, null],
    [
      { kind: 'Drop', message: { from: 11, to: 3, n: 1, copy: 0 } },
      { kind: 'Drop', message: { from: 11, to: 2, n: 1, copy: 0 } },
    ],
  ])('removes S2 from %j', (act, expected) => {
    expect(withoutS2(act)).toEqual(expected)
  })
})
