// @module-tag slow
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { listReadings } from './testing/story/reading-times.ts'
import { watchRun } from './testing/watch-run.ts'

const watch = (name: string) =>
  watchRun(SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario ?? expect.unreachable(), {
    viewingMs: 240_000,
    stepMs: 400,
  })

test.for([
  ['figure-8-overwritten', [1, 2, 3], true],
  ['figure-8', [5], false],
] as const)(
  'in %s, the erasures on servers %j say whether a majority had the entry',
  ([name, servers, isSaid]) => {
    const samples = watch(name)
    const erasers = samples.flatMap(({ claims }) => {
      const erasure = claims.find(
        ({ id }) => id === 'groupDeletedAndCaughtUp' || id === 'groupDeleted' || id === 'deletesConflict',
      )
      if (erasure) expect(claims.some(({ id }) => id === 'erasedEntryWasOnMajority')).toBe(isSaid)
      return erasure?.values.servers ?? erasure?.values.server ?? []
    })
    expect(new Set(erasers)).toEqual(new Set(servers))
    const hurried = listReadings(samples).flatMap(({ claims, missingMs }) => (missingMs > 0 ? claims : []))
    expect(hurried.map(({ id }) => id)).not.toContain('erasedEntryWasOnMajority')
  },
)
