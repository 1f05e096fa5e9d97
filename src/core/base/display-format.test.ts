import { expect, test } from 'vitest'
import { activateDisplayFormat, PAPER_NUMBERING, withDisplayFormat } from './display-format.ts'
import { formatNodeName, serverId } from './ids.ts'
import { displayIndex } from './numbering.ts'

const write = () => `${formatNodeName(serverId(1))} ${displayIndex(1)}`

test('an inner format inherits nothing, and the outer one returns even after an error', () => {
  withDisplayFormat({ serverNames: ['A'], numbering: { ...PAPER_NUMBERING, firstIndex: 0 } }, () => {
    expect(withDisplayFormat({ serverNames: ['B'] }, write)).toBe('B 1')
    expect(() => withDisplayFormat({}, () => JSON.parse('{'))).toThrow()
    expect(write()).toBe('A 0')
  })
  expect(write()).toBe('S1 1')
})

test('formats can be released in any order', () => {
  const releaseFirst = activateDisplayFormat({ serverNames: ['A'] })
  const releaseSecond = activateDisplayFormat({ serverNames: ['B'] })
  releaseFirst()
  expect(write()).toBe('B 1')
  releaseSecond()
  expect(write()).toBe('S1 1')
})
