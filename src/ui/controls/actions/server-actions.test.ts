import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildInitialFrame } from '#engine/worker/testing/in-process-worker.ts'
import type { ServerAction } from '../../components/extensions/registry.ts'
import type { MenuItems } from '../../components/menu/menu-item.ts'
import { listServerActions } from './server-actions.ts'
import { listAllMenuItems } from './target-actions.ts'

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

describe('a server’s menu', () => {
  /** Returns the submenus of S1's context menu by their labels, after applying overrides to S1. */
  function submenusOf(overrides: Partial<ServerViewModel>) {
    const frame = buildInitialFrame({ ...DEFAULT_SCENARIO, servers: 3 })
    const servers = frame.servers.map((server) => (server.id === 1 ? { ...server, ...overrides } : server))
    const items = listAllMenuItems(new Run(), { ...frame, servers }, { kind: 'server', server: serverId(1) })
    return new Map(items.flatMap((item) => (item && item.kind === 'submenu' ? [[item.label, item]] : [])))
  }
  const keys = (items: MenuItems = []) => items.map((item) => (item === false ? null : item.key))

  test('has the rarer faults one level down, and a leader’s actions only for a leader', () => {
    const menus = submenusOf({})
    expect(keys(menus.get('More')?.items)).toEqual(['pause', 'drop', 'membership', 'links'])
    expect(keys(menus.get('Disk and clock')?.items)).toEqual(['disk', 'stall', 'clock'])
    expect(keys(menus.get('Outside Raft’s assumptions')?.items)).toEqual([
      'forget vote',
      'lose tail',
      'lose disk',
    ])
    expect(keys(submenusOf({ role: 'leader' }).get('More')?.items)).toContain('transfer')
  })

  test('names the faults that are in effect one level down', () => {
    expect(submenusOf({}).get('Disk and clock')?.detail).toBe('')
    const faulty = submenusOf({ diskLatency: millis(20), stalledUntil: millis(900), clockRate: 1200 })
    expect(faulty.get('Disk and clock')?.detail).toMatch(
      /^disk latency 20\sms · disk stalled · clock at 120%$/,
    )
  })
})
