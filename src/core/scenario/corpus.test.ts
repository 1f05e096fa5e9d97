import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { hashWorldState } from '../simulation/cluster/state-hash.ts'
import { advanceWorldTo } from '../simulation/history/position.ts'
import { World } from '../simulation/world.ts'
import { decodeScenarioLink } from './link.ts'
import { ENGINE_VERSION } from './scenario.ts'

/**
 * Published links, one per file, which must always open and replay identically. Never edit them; add new ones
 * for a new format or engine version. `npm run sim -- figure-8 --link` prints one.
 */
const CORPUS = new URL('./testing/corpus/', import.meta.url)
const names = readdirSync(CORPUS).filter((name) => name.endsWith('.txt'))

/** Links whose history a later engine version changed on purpose. They open with a warning. */
const CHANGED_HISTORIES = ['copies-by-hand.txt', 'copies-by-hand-2.txt', 'unwritten.txt']

describe('published links', () => {
  it('the corpus has at least 30 links', () => {
    expect(names.length).toBeGreaterThanOrEqual(30)
  })

  it.each(names)('%s opens and replays identically', async (name) => {
    const opened = await decodeScenarioLink(readFileSync(new URL(name, CORPUS), 'utf8').trim())
    if (!opened.ok) throw new Error(opened.sentence)
    const { scenario } = opened
    const world = new World(scenario)
    advanceWorldTo(world, scenario.view.at, scenario.view.skip ?? undefined)
    expect(scenario.engine).toBeLessThanOrEqual(ENGINE_VERSION)
    if (!CHANGED_HISTORIES.includes(name)) expect(hashWorldState(world)).toBe(opened.stateHash)
  })
})
