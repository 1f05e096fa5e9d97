import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { formatScenarioTitle, sanitizeNameInput, toScenarioFileName } from './names.ts'

test('any input is sanitized to a valid name', async () => {
  const anything = fc.string({ unit: 'binary', maxLength: 200 })
  const odd = fc.constantFrom('\u202e', '\u2028', '\n', '\0', '\ud83d', '👩‍👩‍👧', ' ')
  await fc.assert(
    fc.property(fc.array(fc.oneof(anything, odd)), (parts) => {
      const scenario = { ...DEFAULT_SCENARIO, name: sanitizeNameInput(parts.join('')) }
      expect(validateScenario(scenario)).toEqual({ ok: true, scenario })
    }),
    { seed: 1 },
  )
})

test('a valid name is unchanged', () => {
  expect(sanitizeNameInput('Log repair: “S5” – naïve 👩‍👩‍👧')).toBe('Log repair: “S5” – naïve 👩‍👩‍👧')
})

test.for(['\u200b', '\u3164\u2800', '\u200d\ufe0f', '\u202e'])(
  'invisible input %j becomes an empty name',
  (text) => {
    expect(sanitizeNameInput(text)).toBe('')
  },
)

test.for([
  ['Log repair, part 2', 'log-repair-part-2.whitewater.json'],
  ['../../etc/passwd', 'etc-passwd.whitewater.json'],
  ['Éléction à cinq', 'éléction-à-cinq.whitewater.json'],
  ['', 'scenario.whitewater.json'],
  ['…', 'scenario.whitewater.json'],
])('%j is saved as %j', ([name = '', file]) => {
  expect(toScenarioFileName(name)).toBe(file)
})

test('an empty name gets a placeholder title', () => {
  expect([formatScenarioTitle(''), formatScenarioTitle('Mine')]).toEqual(['Unnamed', 'Mine'])
})
