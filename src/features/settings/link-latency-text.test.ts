import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/model/topology.ts'
import type { LinkSource } from '#ui/components/selectors/link-latencies.ts'
import { formatLinkLatencies, listLatencyInterventions, parseLinkLatencies } from './link-latency-text.ts'

const [S1, S2] = [serverId(1), serverId(2)]
const DEFAULTS = { latencyMin: millis(10), latencyMax: millis(15), loss: 0, duplicate: 0, reorder: 0 }
const PLAIN: LinkSource = {
  linkOverrides: [],
  settings: { ...DEFAULT_SCENARIO.settings, ...DEFAULTS },
  topology: FLAT_TOPOLOGY,
}

const listInterventions = (source: LinkSource, text: string) =>
  listLatencyInterventions(source, [S1, S2], parseLinkLatencies(text) ?? expect.unreachable())

function type(source: LinkSource, text: string): LinkSource {
  let { linkOverrides } = source
  for (const act of listInterventions(source, text)) {
    if (act.kind !== 'SetLink') expect.unreachable()
    const { from, to, settings } = act
    linkOverrides = [
      ...linkOverrides.filter((link) => link.from !== from),
      ...(settings ? [{ from, to, settings }] : []),
    ]
  }
  return { ...source, linkOverrides }
}

test.for([
  ['25', '25'],
  ['0.125 ms', '0.125'],
  ['10-20', '10–20'],
  ['２５／４０', '25/40'],
  ['25/', '25/10–15'],
  ['25 / 25', '25'],
  ['', ''],
] as const)('%j is shown as %j, which can be typed again', ([typed, shown]) => {
  const source = type(PLAIN, typed)
  expect(formatLinkLatencies(source, S1, S2)).toBe(shown)
  expect(formatLinkLatencies(type(PLAIN, shown), S1, S2)).toBe(shown)
  expect(listInterventions(source, typed)).toEqual([])
  expect(type(source, '').linkOverrides).toEqual([])
})

test('the first of two values is the latency from the row’s server', () => {
  expect(type(PLAIN, '25/40').linkOverrides).toMatchObject([
    { from: S1, to: S2, settings: { latencyMin: 25_000, latencyMax: 25_000 } },
    { from: S2, to: S1, settings: { latencyMin: 40_000, latencyMax: 40_000 } },
  ])
})

test.for(['0', '-5', '20-10', '1-2-3', '1/2/3', '5/x', '60001', 'fast'])('%j is refused', (text) => {
  expect(parseLinkLatencies(text)).toBeNull()
})

test('setting and clearing a latency keeps a link’s own loss rate', () => {
  const lossy = { ...PLAIN, linkOverrides: [{ from: S1, to: S2, settings: { ...DEFAULTS, loss: 500_000 } }] }
  expect(formatLinkLatencies(lossy, S1, S2)).toBe('')
  expect(type(lossy, '25').linkOverrides.map(({ settings }) => settings.loss)).toEqual([500_000, 0])
  expect(type(type(lossy, '25'), '').linkOverrides).toEqual(lossy.linkOverrides)
})
