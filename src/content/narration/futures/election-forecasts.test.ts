import { expect, test } from 'vitest'
import { type ElectionForecast, forecastElections } from '#analysis/ask/elections.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { describeElectionForecast, formatElectionWinnersHeading } from './election-forecasts.ts'

/** Describes S3's election at `ms`, in a cluster of three in which every message takes 10 ms. */
function describeS3(ms: number, script: readonly ScriptItem[], settings = {}): string {
  const { world } = new RecordingTestSimulation({
    settings: { latencyMin: 10_000, latencyMax: 10_000, ...settings },
    script,
  }).until(ms)
  return describeElectionForecast(forecastElections(world.setup, world.snapshot())[2] as ElectionForecast)
}

const PUT = scriptItemAt(100, clientPutIntervention('1'))
/** S1 sends an entry at 110 ms and crashes. Only the copy for S2 will arrive. */
const ENTRY_FOR_S2 = [
  ...ELECT_S1_SCRIPT,
  scriptItemAt(99, { kind: 'Cut', from: 1, to: 3 }),
  PUT,
  scriptItemAt(112, { kind: 'Crash', server: 1 }),
]

test('a log that is ahead only once entries arrive is described in the future tense', () => {
  expect(describeS3(115, ENTRY_FOR_S2)).toBe(
    'loses: S2 will have a more up-to-date log once the messages in flight arrive',
  )
  expect(describeS3(125, ENTRY_FOR_S2)).toBe('loses: S2 has a more up-to-date log')
})

test('entries that have not been sent yet are not said to be in flight', () => {
  const slow = { latencyMin: 40_000, latencyMax: 40_000, loss: 0, duplicate: 0, reorder: 0 }
  const links = [1, 2].map((to) => scriptItemAt(50, { kind: 'SetLink', from: 3, to, settings: slow }, to - 1))
  const late = scriptItemAt(51, { kind: 'SetLink', from: 1, to: 3, settings: slow })
  expect(describeS3(101, [...ELECT_S1_SCRIPT, ...links, late, PUT])).toBe(
    'loses: S1 and S2 will have more up-to-date logs by the time its request arrives',
  )
})

test('a vote or a leader that is yet to come is described in the future tense', () => {
  expect(describeS3(15, ELECT_S1_SCRIPT, { preVote: true })).toBe(
    'loses: S1 will have voted for another candidate by the time its request arrives',
  )
  expect(describeS3(45, ELECT_S1_SCRIPT, { preVote: true })).toBe(
    'loses: S1 and S2 will recognize a leader by the time its request arrives',
  )
  expect(describeS3(200, ELECT_S1_SCRIPT, { preVote: true })).toBe(
    'loses: S1 and S2 still recognize a leader',
  )
})

test('a server that is behind now is said to win only once it has caught up', () => {
  const delay = { latencyMin: 30_000, latencyMax: 30_000, loss: 0, duplicate: 0, reorder: 0 }
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(99, { kind: 'SetLink', from: 1, to: 3, settings: delay }),
    PUT,
    scriptItemAt(112, { kind: 'Crash', server: 1 }),
  ]
  expect(describeS3(125, script, { preVote: true })).toBe('wins with votes from S2 once it has caught up')
})

test('the heading says that none can win only if every server is ruled out', () => {
  const ruledOut = { wins: false, isRuledOut: true }
  expect(formatElectionWinnersHeading([ruledOut, ruledOut])).toBe('None of them can win')
  expect(formatElectionWinnersHeading([ruledOut, { wins: false, isRuledOut: false }])).toBe(
    'None of them won in the simulation',
  )
  expect(formatElectionWinnersHeading([ruledOut, { wins: true, isRuledOut: false }])).toBe('1 server can win')
})
