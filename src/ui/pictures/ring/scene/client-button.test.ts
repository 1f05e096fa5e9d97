import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer, partitionNetwork, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { boxesOverlap, inflate } from '../../common/geometry.ts'
import { buildRingScene } from './ring-scene.ts'

const PANES = [
  { width: 614, height: 490 },
  { width: 860, height: 880 },
  { width: 390, height: 245 },
  { width: 660, height: 480, minFontSize: 20 },
]
const command = { kind: 'Put', key: 'x', value: '1' } as const
const FAULTS = { 'a crash': crashServer(1), 'a partition': partitionNetwork([1]) }

test.for(
  [3, 5, 9].flatMap((servers) => Object.entries(FAULTS).map(([name, fault]) => ({ servers, name, fault }))),
)(
  'a button finds space at the edge of the client, among $servers servers after $name',
  async ({ servers, fault }) => {
    const write = { kind: 'Command', server: serverId(1), command, once: true } as const
    const script = [scriptItemAtMs(10, fault), scriptItemAtMs(11, write)]
    const run = new Run({
      ...FRESH_SCENARIO,
      servers,
      script,
      view: { ...FRESH_SCENARIO.view, at: millis(900) },
    })
    run.start(createDirectPort)
    await run.player.settled()
    for (const pane of PANES) {
      const options = { ...pane, clientButton: ['Retry x←1', 'Retry'] }
      const { clientButton, clients, layout } = buildRingScene(
        run.player.getMoment() as PlaybackMoment,
        options,
      )
      const { box } = clientButton ?? expect.unreachable(`no space in ${pane.width} px`)
      const { box: clientBox, overflow, status } = clients[0] ?? expect.unreachable()
      expect(boxesOverlap(box, clientBox)).toBe(false)
      expect(boxesOverlap(inflate(box, layout.fontSize / 2), clientBox)).toBe(true)
      // The client's own status is not pushed out.
      expect(status === null, `${pane.width} px`).toBe(overflow.length === 0)
    }
    run.close()
  },
)
