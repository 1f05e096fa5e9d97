import { expect, test } from 'vitest'
import { isTraceFile } from './is-trace-file.ts'

test.for([
  ['raft.ndjson', '', true, 'a trace extension'],
  ['output.LOG', 'raft 1->2 MsgApp', true, 'a log'],
  ['trace.json', '{"t":1,"node":1}\n{"t":2,"node":1}\n', true, 'an object in each line'],
  ['trace.txt', '\n{"t":1,"node":1}\r\n{"t":2,"no', true, 'a prefix that ends mid-line'],
  ['scenario.json', '{\n  "whitewater": 1,\n  "seed": 3\n}', false, 'one object in several lines'],
  ['scenario.json', '{"whitewater":1}\n', false, 'one object in one line'],
  ['notes.txt', 'one\ntwo\n', false, 'any other text'],
] as const)('%s, %j: %s: %s', ([name, beginning, expected]) => {
  expect(isTraceFile(name, beginning)).toBe(expected)
})
