// Decodes an exported video and GIF, and compares what they show with the page.

import { range } from 'd3-array'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { openApp, openExport, saveExport, scenarioLinkAt } from '../support/app.ts'
import { decodeAnimation, GRAY_WIDTH_PX, type GrayPicture } from '../support/decode-animation.ts'
import { expect, test } from '../support/test.ts'

const SCENARIO: Scenario = {
  ...FRESH_SCENARIO,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(70, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(130, crashServer(1)),
  ],
}
const END_MS = 131
const SPEED = 2

/** The parts of a `GrayPicture` of three servers. */
const PARTS = {
  ring: { left: 0, right: 242, top: 0, bottom: 196 },
  logs: { left: 242, right: GRAY_WIDTH_PX, top: 0, bottom: 196 },
  caption: { left: 0, right: GRAY_WIDTH_PX, top: 198, bottom: 241 },
}
type Part = (typeof PARTS)['ring']

/** Counts the pixels of a part that differ by more than compression and scaling explain. */
function countDifferences(a: GrayPicture, b: GrayPicture, { left, right, top, bottom }: Part): number {
  const pixels = range(top, bottom).flatMap((y) => range(y * GRAY_WIDTH_PX + left, y * GRAY_WIDTH_PX + right))
  return pixels.filter((i) => Math.abs((a[i] ?? 0) - (b[i] ?? 0)) > 60).length
}

/** Returns the last moment of each hold: simulated time has stood still for a while, and is about to go on. */
function findHoldEnds() {
  const playback = new HeadlessPlayback(SCENARIO)
  const moments = range(0, 32_000, 100).map((ms) => playback.momentAt(ms))
  return moments.filter(({ now }, i) => moments[i - 4]?.now === now && moments[i + 1]?.now !== now)
}

/** The holds at which a link shows the same as Auto speed, by their number, and what the page says there. */
const HOLDS = [
  [0, 'S1 starts an election. It was forced to time out.'],
  [3, 'S1 is the leader of term 1. It took 2 of 3 votes.'],
  [9, 'C1 learns that x←1 succeeded. It took 51.6 ms.'],
  [10, 'S1 has crashed. Its log, term and vote stay on disk.'],
] as const

test('a video and a GIF show the page’s picture and caption until a hold ends', async ({ page }) => {
  const holdEnds = findHoldEnds()
  const times: number[] = []
  const stills: GrayPicture[] = []
  for (const [number, caption] of HOLDS) {
    const { now = NaN, viewingMs = NaN } = holdEnds[number] ?? {}
    await openApp(page, await scenarioLinkAt(SCENARIO, now / 1000))
    await expect(page.locator('.live-caption-text')).toHaveText(caption)
    // A PNG is drawn in one piece, from the moment that the page shows.
    await (await openExport(page)).getByRole('radio', { name: 'PNG' }).check()
    stills.push(...(await decodeAnimation(page, await saveExport(page), [0])).pictures)
    times.push(viewingMs / SPEED / 1000)
    await page.keyboard.press('Escape')
  }
  const dialog = await openExport(page)
  for (const [format, width] of [
    ['Video', 1440],
    ['GIF', 1120],
  ] as const) {
    await dialog.getByRole('radio', { name: format }).check()
    await dialog.getByRole('spinbutton', { name: 'From (ms)' }).fill('0')
    await dialog.getByRole('spinbutton', { name: 'To (ms)' }).fill(`${END_MS}`)
    await dialog.getByLabel('Speed').selectOption(`${SPEED}×`)
    const file = await decodeAnimation(page, await saveExport(page), times)
    expect(file.width).toBe(width)
    await expect(dialog.getByRole('status')).toContainText(`${Math.round(file.seconds)} seconds`)
    for (const [name, part] of Object.entries(PARTS)) {
      const matches = file.pictures.map((picture) =>
        stills.flatMap((still, i) => (countDifferences(picture, still, part) < 10 ? i : [])),
      )
      expect(matches, `${name} in the ${format}`).toEqual([[0], [1], [2], [3]])
    }
  }
})
