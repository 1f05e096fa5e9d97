import { expect, test } from 'vitest'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { CounterexampleSearch } from './search.ts'

const settings = { ...DEFAULT_SETTINGS, sessions: true, reads: 'local' } as const

test.each([156, 214, 285])(
  'blames a stale read on the server that answered, not the one contacted last: seed %i',
  { tags: 'slow' },
  (seed) => {
    const search = new CounterexampleSearch({ settings, wanted: ['Linearizability'], seed })
    const { found } = search.step(2000)
    if (found === null) throw new Error('with local reads there is one')
    const { setup, finding } = found
    const world = new World(setup)
    const answers: number[] = []
    const ignore = () => {}
    const fact: SimulationObserver['fact'] = (emitted) => {
      if (emitted.kind === 'ClientAnswered' && world.event === finding.event) answers.push(emitted.server)
    }
    world.observer = { fact, event: ignore, sent: ignore, ended: ignore, redirected: ignore }
    while (world.eventCount <= finding.event) world.advance()
    expect(answers).toEqual(finding.servers)
  },
)
