import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { CORRECT_PROCEDURES } from '../raft/procedures.ts'
import { BASIC_CLUSTER_SETTINGS } from '../simulation/model/settings.ts'
import { BUG_IDS, SAFETY_BUG_IDS } from './bugs.ts'
import { BUG_DEFINITIONS } from './definitions.ts'
import { getProcedures } from './handle-input-with-bugs.ts'

test('without bugs, servers take the correct procedures', () => {
  expect(getProcedures(BASIC_CLUSTER_SETTINGS)).toBe(CORRECT_PROCEDURES)
})

test('every step in the table is there because something replaces it', () => {
  const procedures = getProcedures({
    ...BASIC_CLUSTER_SETTINGS,
    ...Object.fromEntries(BUG_IDS.map((id) => [id, true])),
    reads: 'local',
    followerReads: 'stale',
    membership: 'jump',
    changeAfterOwnEntry: false,
  })
  const names = Object.keys(CORRECT_PROCEDURES) as (keyof typeof procedures)[]
  expect(names.filter((name) => procedures[name] === CORRECT_PROCEDURES[name])).toEqual([])
})

test('the algorithm names no bug', () => {
  const folder = new URL('../raft/', import.meta.url)
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (path) => /\.ts$/.test(path) && !/test/.test(path),
  )
  const pattern = new RegExp(`\\b(${BUG_IDS.join('|')})\\b`)
  expect(files.length).toBeGreaterThan(30)
  expect(files.filter((path) => pattern.test(readFileSync(new URL(path, folder), 'utf8')))).toEqual([])
})

test('exactly the bugs that harm safety name the properties that they violate', () => {
  expect(BUG_IDS.filter((id) => BUG_DEFINITIONS[id].violates !== undefined)).toEqual(SAFETY_BUG_IDS)
})
