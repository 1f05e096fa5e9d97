import { describe, expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildInitialFrame } from '#engine/worker/testing/in-process-worker.ts'
import type { ServerAction } from '../../components/extensions/registry.ts'
import { listServerActions } from './server-actions.ts'

/** Returns a lookup of S1's actions by kind, after applying overrides to S1 and to the frame. */
function actionsOn(
  server: Partial<ServerViewModel>,
  frame: Partial<Frame> = {},
): (kind: string) => ServerAction {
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

const labels = ({ onSelect }: ServerAction) =>
  typeof onSelect === 'function' ? [] : onSelect.map(({ label }) => label)

describe('server actions', () => {
  test('are labeled according to the server state', () => {
    expect(actionsOn({})('crash').label).toBe('Crash')
    expect(actionsOn({ state: 'down' })('crash').label).toBe('Restart')
    expect(actionsOn({ state: 'paused' })('pause').label).toBe('Resume')
    expect(actionsOn({})('membership').label).toBe('Remove from the cluster')
  })

  test('give a reason when disabled', () => {
    expect(actionsOn({})('time out').disabledReason).toBeNull()
    expect(actionsOn({ role: 'leader' })('time out').disabledReason).toBe(
      'S1 is the leader, so it has no election timer.',
    )
    expect(actionsOn({ state: 'down' })('pause').disabledReason).toBe('S1 is down.')
    expect(actionsOn({})('transfer').disabledReason).toBe(sourceText('actionNeedsLeader', { server: 'S1' }))
    expect(actionsOn({}, { end: {} as Frame['end'] })('crash').disabledReason).toBe('The run has ended.')
  })

  test('list both directions of each link', () => {
    expect(labels(actionsOn({})('links'))).toEqual(['S1 → S2', 'S2 → S1', 'S1 → S3', 'S3 → S1'])
  })

  test('include a nonstandard value set by the scenario', () => {
    expect(labels(actionsOn({ clockRate: 900 })('clock'))).toContain('90%')
  })
})
