import { expect, it } from 'vitest'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { formatEventSentenceAsText } from '../sentence.ts'
import { describeFact } from './describe-fact.ts'

/** Returns the facts of a short run with client load and many kinds of faults. */
function factsOfRun(seed: number) {
  const settings = {
    clientRate: 20,
    loss: 50_000,
    duplicate: 50_000,
    reorder: 50_000,
    clientPatience: 600_000,
  }
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(300, {
      kind: 'Partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    }),
    scriptItemAt(400, clientPutIntervention('7', 3)),
    scriptItemAt(600, { kind: 'Pause', server: 4 }),
    scriptItemAt(800, { kind: 'Heal' }),
    scriptItemAt(900, { kind: 'Crash', server: 1 }),
    scriptItemAt(950, { kind: 'Resume', server: 4 }),
    scriptItemAt(1200, { kind: 'Restart', server: 1 }),
    scriptItemAt(1300, { kind: 'SetClock', server: 2, rate: 1500 }),
  ] as const
  return new RecordingTestSimulation({ seed, servers: 5, settings, script }).until(2000).facts
}

it('every sentence from a simulated run is well formed', { tags: 'slow' }, () => {
  const kinds = new Set<string>()
  const texts = new Set<string>()
  for (let seed = 1; seed <= 8; seed++) {
    for (const { fact } of factsOfRun(seed)) {
      const sentence = describeFact(fact)
      kinds.add(fact.kind)
      texts.add(formatEventSentenceAsText(sentence)).add(sentence.summary.join(' '))
    }
  }
  expect(kinds.size).toBeGreaterThan(40)
  texts.delete('')
  const odd = [...texts].filter(
    (text) =>
      !/^[A-Z][^'"]*\.( (§[\d.]+|Fig\. \d))?$/.test(text) ||
      /undefined|NaN|null|Infinity| {2}|\.\.|\bS0\b|[^\d§.]\d+-\d/.test(text) ||
      text.length >= 160,
  )
  expect(odd).toEqual([])
})
