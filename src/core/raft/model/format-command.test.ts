import { expect, it } from 'vitest'
import type { CommandResult, KeyValueCommand } from './commands.ts'
import { formatClientCommand, formatEntryPayload } from './format-command.ts'
import { formatCommandResult } from './format-result.ts'

const put: KeyValueCommand = { kind: 'Put', key: 'x', value: '3' }
const get: KeyValueCommand = { kind: 'Get', key: 'x' }
const cas: KeyValueCommand = { kind: 'CompareAndSet', key: 'x', expected: '3', value: '5' }

it.each<[KeyValueCommand, string, string]>([
  [put, 'x←3', 'put x 3'],
  [get, 'x?', 'get x'],
  [{ kind: 'Delete', key: 'x' }, 'x✕', 'delete x'],
  [cas, 'x:3→5', 'cas x 3 5'],
])('formats %j for a log cell and as typed text', (command, cell, words) => {
  expect([formatEntryPayload(command), formatClientCommand(command)]).toEqual([cell, words])
})

it.each<[KeyValueCommand, CommandResult, string]>([
  [put, { kind: 'Done' }, 'done'],
  [get, { kind: 'Found', value: '3' }, 'x is 3'],
  [get, { kind: 'Found', value: null }, 'there is no x'],
  [cas, { kind: 'Mismatch', value: '4' }, 'not done, x is 4'],
  [cas, { kind: 'Mismatch', value: null }, 'not done, there is no x'],
])('formats the result of %j: %j', (command, result, text) => {
  expect(formatCommandResult(command, result)).toBe(text)
})
