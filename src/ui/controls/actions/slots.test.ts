// @module-tag long/completeness

// Presses every sequence of the action bar's buttons, and checks what the bar then holds. The slots' widths are fixed
// by its style sheet, which a browser test measures.

import { expect, test } from 'vitest'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { findCutOffLeader } from '#services/actions/suggestions.ts'
import { getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { type BarButton, fillBarSlots, pressBarButton } from '#services/commands/bar-buttons.ts'
import { estimateLabelWidth } from '../../pictures/common/geometry.ts'
import { buildRingScene } from '../../pictures/ring/scene/ring-scene.ts'
import { formatLabels, formatWaitingLabels } from './button-labels.ts'
import { orderBySide } from './send-order.ts'

/** The space for a label on a phone that is 390 px wide, in ems: in half a slot, and in the narrowest whole one. */
const PHONE_LABEL_EM = { half: 4.7, whole: 5.7 } as const
const MAX_LINES = 3

/** The buttons that each slot may hold. */
const KINDS_BY_SLOT = {
  commands: ['send', 'sendTo', 'sendToMajority'],
  servers: ['crashLeader', 'crashAny', 'restart'],
  network: ['split', 'heal'],
}

async function open(scenario: Scenario) {
  const run = new Run(scenario)
  run.start(createDirectPort)
  const settle = async () => {
    do await run.player.settled()
    while (run.player.isSeeking())
  }
  await settle()
  const pass = async (ms: number) => {
    await run.player.seek({ kind: 'time', at: millis(run.player.now / 1000 + ms) })
    await settle()
  }
  return { run, settle, pass, moment: () => run.player.getMoment() as PlaybackMoment }
}

/** Returns the number of lines that a label wraps into, or `Infinity` if a word is too wide. */
function countLines(label: string, widthEm: number): number {
  const fits = (text: string) => estimateLabelWidth(text, 1) <= widthEm
  const lines: string[] = []
  for (const word of label.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && fits(longer)) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines.every(fits) ? lines.length : Infinity
}

function expectLabelsToFit(buttons: readonly BarButton[]): void {
  const isNarrow = buttons.length > 1
  const wait = { count: 1, hasLeader: false, isNarrow }
  for (const button of buttons)
    for (const [label] of [formatLabels(button), formatWaitingLabels(button, wait)])
      expect(countLines(label, PHONE_LABEL_EM[isNarrow ? 'half' : 'whole']), label).toBeLessThanOrEqual(
        MAX_LINES,
      )
}

/** Checks that the button for the cut-off leader is on the side on which the ring draws that leader. */
function expectSendButtonsOnTheirSides(buttons: readonly BarButton[], moment: PlaybackMoment): void {
  const leader = findCutOffLeader(moment.frame)
  if (leader === null) return
  const { servers, walls } = buildRingScene(moment, { width: 614, height: 490, isAtRest: true }).layout
  const index = orderBySide(buttons, moment.frame, moment.facts).findIndex(({ kind }) => kind === 'sendTo')
  expect(index).toBe((servers[leader - 1]?.x ?? NaN) < (walls[0]?.a.x ?? NaN) ? 0 : 1)
}

/** Checks the bar of a scenario, and then that of each scenario which one more press leads to. Counts the bars. */
async function checkFrom(scenario: Scenario, pressesLeft: number, pauseMs: number): Promise<number> {
  const { run, moment } = await open(scenario)
  const slots = fillBarSlots(moment().frame, scenario)
  expect(Object.keys(slots)).toEqual(Object.keys(KINDS_BY_SLOT))
  for (const [name, buttons] of Object.entries(slots)) {
    expect([1, 2]).toContain(buttons.length)
    expect(KINDS_BY_SLOT[name as keyof typeof slots]).toEqual(
      expect.arrayContaining(buttons.map(({ kind }) => kind)),
    )
    expectLabelsToFit(buttons)
  }
  expectSendButtonsOnTheirSides(slots.commands, moment())
  run.close()
  let count = 1
  for (const button of pressesLeft > 0 ? Object.values(slots).flat() : []) {
    const next = await press(scenario, button, pauseMs)
    if (next !== null) count += await checkFrom(next, pressesLeft - 1, pauseMs)
  }
  return count
}

/** Presses a button, which must do something. Returns the scenario `pauseMs` after that, or `null` for a tool. */
async function press(scenario: Scenario, button: BarButton, pauseMs: number): Promise<Scenario | null> {
  const { run, settle, pass } = await open(scenario)
  pressBarButton(run, button)
  await settle()
  while (getWaitingActionsStore(run).getState().actions.length > 0) await pass(40)
  await pass(pauseMs)
  const { scenario: edited, tool } = run.state.getState()
  const view = { ...edited.view, at: micros(run.player.now) }
  run.close()
  if (tool !== 'select') return null
  expect(edited.script.length, JSON.stringify([scenario.script, button])).toBeGreaterThan(
    scenario.script.length,
  )
  return { ...edited, view }
}

const CASES = byTestSize({
  quick: [[5, 2, 1]],
  full: [
    [3, 3, 700],
    [5, 4, 1],
    [9, 3, 700],
  ],
  long: [3, 5, 9].flatMap((servers) => [1, 700].map((pauseMs) => [servers, 4, pauseMs])),
})

test.for(CASES)(
  'among %i servers, after up to %i presses %i ms apart, every button has its slot, fits and acts',
  { tags: 'sized' },
  async ([servers = 0, presses = 0, pauseMs = 0]) => {
    const start = { ...FRESH_SCENARIO, servers, view: { ...FRESH_SCENARIO.view, at: millis(400) } }
    expect(await checkFrom(start, presses, pauseMs)).toBeGreaterThan(3 ** presses)
  },
)
