import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { BASIC_CLUSTER_SETTINGS } from '../simulation/model/settings.ts'
import { parseScenarioFile, serializeScenario } from './file.ts'
import { DEFAULT_SCENARIO, ENGINE_VERSION, type Scenario } from './scenario.ts'

describe('a scenario file', () => {
  it.each(SCENARIO_LIBRARY.map(({ id, scenario }) => [id, scenario] as const))(
    'round-trips %s',
    (_, scenario) => {
      expect(parseScenarioFile(serializeScenario(scenario))).toEqual({ ok: true, scenario })
    },
  )

  it('lists only non-default settings, and one intervention per line', () => {
    const scenario = SCENARIO_LIBRARY.find(({ id }) => id === 'leader-crash')?.scenario as Scenario
    expect(
      serializeScenario({ ...scenario, steps: [], settings: { ...BASIC_CLUSTER_SETTINGS, loss: 5 } }).split(
        '\n',
      ),
    ).toEqual([
      '{',
      '  "whitewater": 1,',
      `  "engine": ${ENGINE_VERSION},`,
      '  "name": "The leader crashes",',
      `  "seed": ${scenario.seed},`,
      '  "servers": 5,',
      '  "settings": { "loss": 5 },',
      '  "script": [',
      '    { "at": 10000, "skip": 0, "act": { "kind": "TimeOut", "server": 3 } },',
      '    { "at": 80000, "skip": 0, "act": { "kind": "Command", "server": 3, "command": { "kind": "Put", "key": "x", "value": "1" } } },',
      '    { "at": 250000, "skip": 0, "act": { "kind": "Crash", "server": 3 } },',
      '    { "at": 700000, "skip": 0, "act": { "kind": "Restart", "server": 3 } },',
      '    { "at": 800000, "skip": 0, "act": { "kind": "Command", "server": null, "command": { "kind": "Put", "key": "x", "value": "2" } } }',
      '  ],',
      '  "view": { "at": 245000, "skip": null, "selection": null }',
      '}',
      '',
    ])
  })

  it('may omit fields that have defaults', () => {
    const read = parseScenarioFile(
      '{"whitewater": 1, "seed": 3, "script": [{"at": 5, "act": {"kind": "Heal"}}]}',
    )
    expect(read).toMatchObject({
      ok: true,
      scenario: { seed: 3, servers: 5, settings: BASIC_CLUSTER_SETTINGS, script: [{ at: 5, skip: 0 }] },
    })
  })

  it('loads or fails with a readable message for arbitrary field values', { tags: 'slow' }, async () => {
    const odd = fc.constantFrom<unknown>(
      null,
      -1,
      0.5,
      1e308,
      '',
      '\u202e\n',
      [],
      [[]],
      {},
      { toString: 1 },
      { kind: {} },
    )
    const anything = fc.oneof(odd, fc.jsonValue())
    const { scenario = DEFAULT_SCENARIO } =
      SCENARIO_LIBRARY.find(({ id }) => id === 'figure-8-overwritten') ?? {}
    const given: unknown = JSON.parse(serializeScenario({ ...scenario, steps: [] }))
    await fc.assert(
      fc.property(
        fc.constantFrom(...pathsIn(given)),
        fc.option(fc.string()),
        anything,
        (path, field, value) => {
          const read = parseScenarioFile(
            JSON.stringify(withValue(given, field === null ? path : [...path, field], value)),
          )
          if (!read.ok) expect(read.sentence).toMatch(/^[^\p{C}]{10,250}\.$/u)
        },
      ),
      { seed: 1, numRuns: 2000 },
    )
  })

  it.each([
    ['', 'This file is empty. Save it again.'],
    [
      '{"whitewater": 1,',
      'The JSON is incomplete: it ends on line 1, with “{"whitewater": 1,”. Add the missing quotes and brackets, or get a whole copy of the file.',
    ],
    ['[]', 'This file is not a scenario: its first field should be "whitewater": 1.'],
    ['{"seed": 1}', 'This file is not a scenario: its first field should be "whitewater": 1.'],
    [
      '{"whitewater": 0, "seed": 1}',
      'This file is not a scenario: its first field should be "whitewater": 1.',
    ],
    ['{"whitewater": 2}', 'This file is from a newer version of Whitewater. Reload the page to update.'],
    [
      '{"whitewater": 1, "engine": 9, "later": true}',
      'This file is from a newer version of Whitewater. Reload the page to update.',
    ],
    ['{"whitewater": 1}', 'seed is missing.'],
    [
      '{"whitewater": 1, "seed": 1, "engine": {"toString": 1}}',
      sourceText('fieldOutOfRange', { field: 'engine', min: 1, max: ENGINE_VERSION }),
    ],
    ['{"whitewater": 1, "seed": 1, "settings": 5}', 'settings must be an object.'],
    ['{"whitewater": 1, "seed": 1, "script": [5]}', 'Script line 1 must be an object.'],
    ['{"whitewater": 1, "seed": 1, "script": "no"}', 'script must be a list.'],
    ['{"whitewater": 1, "seed": 1, "view": null}', 'view must be an object.'],
  ])('%s: %s', (text, sentence) => {
    expect(parseScenarioFile(text)).toEqual({ ok: false, sentence })
  })
})

type Path = readonly string[]

/** Returns the path of every value in a JSON tree, including the root. */
const pathsIn = (value: unknown): Path[] => [
  [],
  ...Object.entries(value instanceof Object ? value : {}).flatMap(([name, inner]) =>
    pathsIn(inner).map((path) => [name, ...path]),
  ),
]

function withValue(given: unknown, [name, ...path]: Path, value: unknown): unknown {
  if (name === undefined) return value
  const fields = new Map(Object.entries(given instanceof Object ? given : {}))
  fields.set(name, withValue(fields.get(name), path, value))
  return Array.isArray(given) ? [...fields.values()] : Object.fromEntries(fields)
}
