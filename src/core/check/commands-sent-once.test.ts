// @module-tag long/properties

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis } from '../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../base/testing/test-size.ts'
import { scriptItemAt } from '../simulation/testing/observed-run.ts'
import { runChecked } from './testing/checked-run.ts'

type Act = Parameters<typeof scriptItemAt>[1]

const SERVERS = [1, 2, 3, 4, 5]

/** Each write has a key of its own, so the final state machine tells which ones took effect. */
function toAct({ n, server }: { n: number; server: number }, i: number): Act {
  if (n < 5)
    return { kind: 'Command', server, command: { kind: 'Put', key: `k${i}`, value: '1' }, once: true }
  if (n < 7) return { kind: 'Command', server, command: { kind: 'Get', key: `k${Math.max(0, i - server)}` } }
  if (n < 10) return { kind: 'Partition', groups: [[server, (server % 5) + 1]] }
  if (n < 13) return { kind: 'TimeOut', server }
  return {
    kind: (['Crash', 'Restart', 'Restart', 'Pause', 'Resume', 'Resume'] as const)[n - 13] ?? 'Crash',
    server,
  }
}

const RECOVERY = [
  scriptItemAt(2500, { kind: 'Heal' }),
  ...SERVERS.flatMap((server) =>
    (['Resume', 'Restart'] as const).map((kind) => scriptItemAt(2500, { kind, server })),
  ),
  scriptItemAt(4500, { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '0' } }),
]

const plans = fc.record({
  seed: fc.nat(),
  steps: fc.array(fc.record({ n: fc.nat(18), server: fc.constantFrom(...SERVERS) }), {
    minLength: 50,
    maxLength: 50,
  }),
  diskLatency: fc.constantFrom(0, millis(8)),
  snapshotAt: fc.constantFrom(0, 2),
  duplicate: fc.constantFrom(0, 400_000),
  reorder: fc.constantFrom(0, 300_000),
  clientPatience: fc.constantFrom(millis(100), millis(10_000)),
})

test('with crashes, pauses and duplicated messages, a lost write never takes effect, and an unanswered one may', {
  tags: 'sized',
}, async () => {
  const seen = { lost: 0, appliedWithoutReply: 0 }
  for (const plan of await fc.sample(plans, {
    seed: FUZZ_SEED,
    numRuns: byTestSize({ quick: 8, full: 300, long: 600 }),
  })) {
    const { seed, steps, ...settings } = plan
    const script = [...steps.map((step, i) => scriptItemAt(300 + 40 * i, toAct(step, i))), ...RECOVERY]
    const { run, violations } = runChecked({ seed, servers: 5, settings, script }, 5500)
    // Without sessions, a duplicated request can be applied twice.
    expect(
      violations.filter(({ kind }) => kind !== 'ExactlyOnce'),
      `seed ${seed}`,
    ).toEqual([])
    const isApplied = ({ command }: { command: object }) =>
      'value' in command &&
      'key' in command &&
      run.world.hosts.some(({ server }) => server.store.has(String(command.key)))
    const lost = run.factsOfKind('CommandLost')
    expect(lost.filter(isApplied), `seed ${seed}`).toEqual([])
    seen.lost += lost.length
    seen.appliedWithoutReply += run.factsOfKind('ClientGaveUp').filter(isApplied).length
  }
  expect(Math.min(seen.lost, seen.appliedWithoutReply)).toBeGreaterThan(2)
})
