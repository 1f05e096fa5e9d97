import { expect, it } from 'vitest'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { serverId } from '#core/base/ids.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { crashServer, isolateServer } from '#core/simulation/model/script-builders.ts'
import {
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { describeForcedConfigurationRisks } from './forced-configuration.ts'

function risks(servers: number, faults: readonly Intervention[], survivors: readonly number[]): string {
  const script = [...ELECT_S1_SCRIPT, ...faults.map((fault) => scriptItemAt(200, fault))]
  const { world } = new RecordingTestSimulation({ servers, script }).until(400)
  const ids = survivors.map(serverId)
  return describeForcedConfigurationRisks(summarizeCluster(world), ids, serverId(servers)).join('\n')
}

it('warns of split brain only if the removed voters form a majority', () => {
  expect(risks(3, [1, 2].map(crashServer), [3])).toMatch(/^S1 and S2 will not be notified.*split brain\.$/)
  expect(risks(4, [1, 2].map(crashServer), [3, 4])).toBe('')
})

it('warns if the cluster still has a quorum', () => {
  expect(risks(3, [crashServer(1)], [2, 3])).toMatch(/^A majority of the voters is still running/)
})

it('warns if the survivors cannot elect the chosen server', () => {
  expect(risks(4, [crashServer(1), crashServer(2), isolateServer(4)], [3, 4])).toMatch(/^S4 cannot exchange/)
})
