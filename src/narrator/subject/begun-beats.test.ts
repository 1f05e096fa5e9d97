import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { getPlayedRun } from '../testing/played-runs.ts'
import { toCaptionSubject } from './caption-subject.ts'

// In Figure 8, a round of votes begins with a refusal, and is about the vote that is granted later.
const RUNS = SCENARIO_LIBRARY.filter(({ id }) => byTestSize({ quick: id === 'figure-8', full: true }))

test.for(RUNS)(
  'each beat of $id has a subject from its first event on',
  { tags: 'sized' },
  ({ scenario }) => {
    const { playback, beats } = getPlayedRun(scenario, 'detail')
    const records = beats
      .slice(0, 60)
      .flatMap(({ startMs, viewingMs }) => range(startMs, viewingMs + 1, 20))
      .map((viewingMs) => playback.momentAt(viewingMs))
      .flatMap((moment) => moment.beatsInView.map((beat) => toCaptionSubject(beat, moment).record))
    expect(records.length).toBeGreaterThan(0)
    expect(records).not.toContain(undefined)
  },
)
