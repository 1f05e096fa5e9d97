import { expect, it } from 'vitest'
import { type CommandResult, incrementValue, type KeyValueCommand } from './commands.ts'
import { applyKeyValueCommand, type KeyValueStore } from './state-machine.ts'

it.each<[KeyValueCommand, CommandResult, string | undefined]>([
  [{ kind: 'Put', key: 'x', value: '5' }, { kind: 'Done' }, '5'],
  [{ kind: 'Get', key: 'x' }, { kind: 'Found', value: '3' }, '3'],
  [{ kind: 'Get', key: 'y' }, { kind: 'Found', value: null }, '3'],
  [{ kind: 'Delete', key: 'x' }, { kind: 'Done' }, undefined],
  [{ kind: 'Delete', key: 'y' }, { kind: 'Done' }, '3'],
  [{ kind: 'Increment', key: 'x' }, { kind: 'Done' }, '4'],
  [{ kind: 'CompareAndSet', key: 'x', expected: '3', value: '5' }, { kind: 'Done' }, '5'],
  [{ kind: 'CompareAndSet', key: 'x', expected: '4', value: '5' }, { kind: 'Mismatch', value: '3' }, '3'],
  [{ kind: 'CompareAndSet', key: 'y', expected: '4', value: '5' }, { kind: 'Mismatch', value: null }, '3'],
])('with x = 3, %j returns %j', (command, result, after) => {
  const store: KeyValueStore = new Map([['x', '3']])
  expect(applyKeyValueCommand(store, command)).toEqual(result)
  expect(store.get('x')).toBe(after)
})

it('an increment counts an absent key, or a value that is not an integer, as 0', () => {
  expect([null, 'a', '1.5', '-1', '9'].map(incrementValue)).toEqual(['1', '1', '1', '0', '10'])
})
