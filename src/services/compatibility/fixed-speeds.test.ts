// The scenario format itself drops a fixed speed, because the command line reads links and files too.
import { expect, test } from 'vitest'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'

const VIEW = { at: 250_000, skip: null, selection: { kind: 'server', server: 2 } }

test.each([
  ['real time', '#w0.E5Ai3GEBBQIHAAAACPQDAAEBAgINAkhp'],
  ['1/1000×', '#w0.FFSHwIkBBQIHAAAACPQDAAEBAukHDQJIaQ'],
  ['Auto', '#w0.E0BYfCYBBQIHAAAACPQDAAEBAgENAkhp'],
])('a link with the speed %s keeps its view and the title that follows it', async (_, link) => {
  const decoded = await decodeScenarioLink(link)
  expect(decoded.ok && [decoded.scenario.view, decoded.title]).toEqual([VIEW, 'Hi'])
})

test('a file with a fixed speed opens without it', () => {
  const parsed = parseScenarioFile(`{
    "whitewater": 1, "engine": 5, "name": "", "seed": 7, "servers": 5, "settings": {}, "script": [],
    "view": { "at": 250000, "skip": null, "selection": { "kind": "server", "server": 2 }, "slowdown": 1000 }
  }`)
  expect(parsed.ok && parsed.scenario.view).toEqual(VIEW)
})
