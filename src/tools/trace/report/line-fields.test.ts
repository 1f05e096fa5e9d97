import { expect, test } from 'vitest'
import { describeTraceLine } from './line-fields.ts'

const print = (text: string, marked?: string) =>
  describeTraceLine(text, marked).groups.map(({ label, fields }) => [
    label,
    ...fields.map(({ name, value, isMarked }) => `${isMarked ? '*' : ''}${name}=${value}`),
  ])

const VOTE = JSON.stringify({
  commitIndex: -1,
  event: 'recv',
  msg: { Term: 2 },
  node: 0,
  peer: 'n2',
  reply: { vote_granted: true },
  t: 5,
  term: 2,
  type: '*raft.RequestVoteArgs',
  vote: '',
})

test('a line is grouped with the program’s own names and values', () => {
  expect(describeTraceLine(VOTE).title).toBe('S0 received RequestVoteArgs from n2')
  expect(print(VOTE)).toEqual([
    ['Message', 'Term=2'],
    ['Reply', 'vote_granted=true'],
    ['State', 'term=2', 'vote=""', 'commitIndex=-1'],
    ['Event', 't=5'],
  ])
})

test.for([
  ['VoteGranted', '*vote_granted=true'],
  ['Term', '*Term=2'],
  ['term', '*term=2'],
  ['commit', '*commitIndex=-1'],
])('a finding about %s marks only %s', ([field, marked]) => {
  expect(
    print(VOTE, field)
      .flat()
      .filter((text) => text.startsWith('*')),
  ).toEqual([marked])
})

test.for([
  ['5723791969825052925', '5723791969825052925'],
  ['"a,}\\"b"', 'a,}\\"b'],
  ['[{"Term": 1, "Command": "x"}]', '[{Term: 1, Command: x}]'],
  ['[-1,1,1,1,1,1,1,12,12]', '[-1, 1 (×6), 12, 12]'],
])('the value %s is shown as %s', ([source, shown]) => {
  expect(print(`{"a":${source},"b":0}`)).toEqual([['Fields', `a=${shown}`, 'b=0']])
})

test('a line that was cut off keeps its fields up to the cut', () => {
  expect(print('{"node":1,"event":"send","reply":null,"msg":{"term":1,"entries":[1,2')).toEqual([
    ['Message', 'term=1', 'entries=[1, 2…'],
  ])
})

test('other JSON formats are flattened, and text has no fields', () => {
  expect(print('{"event":{"state":{"term":3}}}', 'term')).toEqual([['Fields', '*event.state.term=3']])
  expect(describeTraceLine('1->2 MsgVoteResp')).toEqual({ title: null, groups: [] })
})
