// Pins what is told well, so that a change to the story shows which captions and pictures it touches. Each line ends
// with digests of the ring and the logs. Look at the pictures that changed before you update the files.

import { createHash } from 'node:crypto'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { isRepairStage } from '#core/scenario/stages.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { put } from '#core/simulation/testing/short-scripts.ts'
import { type SeenRest, Stepper } from '#narrator/testing/stepper.ts'
import { LogsDrawing } from '../logs/LogsDrawing.tsx'
import { buildLogsScene } from '../logs/scene/logs-scene.ts'
import { RingDrawing } from '../ring/drawing/RingDrawing.tsx'
import { buildRingScene } from '../ring/scene/ring-scene.ts'
import { BUILT_IN_LESSONS, listRestingPictures } from '../testing/resting-pictures.ts'

function digestPictures({ moment, subject }: Pick<SeenRest, 'moment' | 'subject'>): string {
  const options = { width: 800, height: 500, subject, isAtRest: true }
  return [
    renderToStaticMarkup(createElement(RingDrawing, { scene: buildRingScene(moment, options) })),
    renderToStaticMarkup(createElement(LogsDrawing, { scene: buildLogsScene(moment, options) })),
  ]
    .map((svg) => svg.replace(/\d+\.\d+/g, (number) => Number(number).toFixed(1)))
    .map((svg) => createHash('sha256').update(svg).digest('hex').slice(0, 6))
    .join(' ')
}

/** Each rest is drawn before the next step, which changes the state that its frame refers to. */
async function stepThrough(scenario: Scenario, isPinned: (rest: SeenRest) => unknown): Promise<string[]> {
  const stepper = await Stepper.open({ ...scenario, view: FRESH_SCENARIO.view })
  const lines: string[] = []
  for (let i = 0; i < 100; i++) {
    const [rest] = await stepper.press(1, 1)
    if (rest === undefined) break
    if (isPinned(rest)) lines.push(`${rest.claims.map(formatClaim).join(' ')} | ${digestPictures(rest)}`)
  }
  return lines
}

const isRepair = ({ caption }: SeenRest) => caption?.stage !== undefined && isRepairStage(caption.stage)

const expectPinned = (name: string, lines: readonly string[]) =>
  expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`testing/pinned-${name}.txt`)

test('the first screen and a single command, stepped', async () => {
  const rests = await stepThrough({ ...FRESH_SCENARIO, script: [scriptItemAt(400, put(3))] }, () => true)
  await expectPinned('command', rests)
})

test('the repairs of the library, stepped', { tags: 'slow', timeout: 300_000 }, async () => {
  const lines: string[] = []
  for (const { id, scenario } of SCENARIO_LIBRARY)
    for (const line of await stepThrough(scenario, isRepair)) lines.push(`${id}: ${line}`)
  await expectPinned('repairs', lines)
})

test('every step of the lessons and the ready slides', { tags: 'slow', timeout: 300_000 }, async () => {
  const lines = BUILT_IN_LESSONS.flatMap(({ id, steps }) =>
    listRestingPictures(steps).map((picture) => `${id}, ${picture.name} | ${digestPictures(picture)}`),
  )
  await expectPinned('steps', lines)
})
