import { describe, expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '../../../core/scenario/fresh.ts'
import { Run } from '../../../engine/client/run/run.ts'
import type { Frame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { buildInitialFrame } from '../../../engine/worker/testing/first-frame.ts'
import type { ServerAction } from '../../extensions/registry.ts'
import { listServerActions } from './server-actions.ts'

/** What can be done to S1, by kind, with S1 or the whole frame changed. */
function actionsOn(server: Partial<ServerFrame>, frame: Partial<Frame> = {}): (kind: string) => ServerAction {
  const all = { ...buildInitialFrame({ ...DEFAULT_SCENARIO, servers: 3 }), ...frame }
  const [first] = all.servers
  if (first === undefined) throw new Error('there is no S1')
  const actions = listServerActions(new Run(), all, { ...first, ...server })
  return (kind) => {
    const found = actions.find((action) => action.kind === kind)
    if (found === undefined) throw new Error(`there is no action ${kind}`)
    return found
  }
}

const labels = ({ does }: ServerAction) => (typeof does === 'function' ? [] : does.map(({ label }) => label))

describe('the actions on a server', () => {
  test('are called by what they do now', () => {
    expect(actionsOn({})('crash').label).toBe('Crash')
    expect(actionsOn({ state: 'down' })('crash').label).toBe('Restart')
    expect(actionsOn({ state: 'paused' })('pause').label).toBe('Resume')
    expect(actionsOn({})('membership').label).toBe('Remove from the cluster')
  })

  test('say why they are impossible', () => {
    expect(actionsOn({})('time out').whyNot).toBeNull()
    expect(actionsOn({ role: 'leader' })('time out').whyNot).toBe(
      'S1 is the leader: a leader has no election timer.',
    )
    expect(actionsOn({ state: 'down' })('pause').whyNot).toBe('S1 is down.')
    expect(actionsOn({})('transfer').whyNot).toBe('S1 is not the leader.')
    expect(actionsOn({}, { end: {} as Frame['end'] })('crash').whyNot).toBe('The run has ended.')
  })

  test('cut each direction of each link', () => {
    expect(labels(actionsOn({})('links'))).toEqual(['S1 → S2', 'S2 → S1', 'S1 → S3', 'S3 → S1'])
  })

  test('offer a value that a scenario brought along', () => {
    expect(labels(actionsOn({ clockRate: 900 })('clock'))).toContain('90 %')
  })
})
