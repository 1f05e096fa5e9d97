import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { advanceWorldTo } from '../simulation/position.ts'
import { hashWorldState } from '../simulation/state-hash.ts'
import { World } from '../simulation/world.ts'
import { decodeScenarioLink } from './link.ts'
import { ENGINE_VERSION } from './scenario.ts'

/**
 * Links that are out in the world, one in a file; `npm run sim -- figure-8 --link` prints one. They must open for
 * ever, and play as they did when they were made. A link here is never changed: a
 * new format, or a new engine, adds new ones.
 */
const CORPUS = new URL('./testing/corpus/', import.meta.url)
const names = readdirSync(CORPUS).filter((name) => name.endsWith('.txt'))

/** Links whose history a later engine changed on purpose. They open with a notice. */
const CHANGED_HISTORIES = ['copies-by-hand.txt', 'copies-by-hand-2.txt']

describe('old links', () => {
  it('are there', () => {
    expect(names.length).toBeGreaterThanOrEqual(30)
  })

  it.each(names)('%s opens and plays as it did', async (name) => {
    const opened = await decodeScenarioLink(readFileSync(new URL(name, CORPUS), 'utf8').trim())
    if (!opened.ok) throw new Error(opened.sentence)
    const { scenario } = opened
    const world = new World(scenario)
    advanceWorldTo(world, scenario.view.at, scenario.view.skip)
    expect(scenario.engine).toBeLessThanOrEqual(ENGINE_VERSION)
    if (!CHANGED_HISTORIES.includes(name)) expect(hashWorldState(world)).toBe(opened.stateHash)
  })
})
