import { expect, test } from 'vitest'
import { logIndex, millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { initialDiskState, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { getEntryLook } from './rows.ts'

test('a server that starts out crashed has forgotten its commitIndex, like one that crashes later', () => {
  const state = { ...initialDiskState(1, null, '1'), commitIndex: logIndex(1) }
  const { servers, highestCommitIndex } = new HeadlessPlayback({
    ...DEFAULT_SCENARIO,
    servers: 3,
    initial: [state, state, { ...state, isDown: true }],
    script: [scriptItemAtMs(5, { kind: 'Crash', server: serverId(2) })],
  }).frameAt({ kind: 'time', at: millis(10) })
  expect(servers.map((server) => getEntryLook(server, 1))).toEqual(['committed', 'stored', 'stored'])
  expect(highestCommitIndex).toBe(1)
})
