import { describe, expect, test } from 'vitest'
import { append, found, type Line, leads, recv, start, vote, yes } from './testing/lab-kit.ts'

const send = (node: number, peer: number, type: string, msg: Line): Line => ({
  node,
  event: 'send',
  peer,
  type,
  msg,
})
const goesOn = (node: number): Line => ({ node, event: 'state' })

describe('a server that says or keeps something else than it should is named at its line', () => {
  test('a vote that is granted, but not kept', () => {
    const first = recv(2, 3, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: 3 })
    const forgotten = recv(1, 3, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: null })
    expect(found(...start(), first, forgotten)).toEqual([
      '5: S1 voted for S3 in term 2, but did not keep that vote. §5.2',
    ])
  })

  test('an election in the term of the last one', () => {
    const heard = recv(3, 1, 'AppendEntries', append(2, [0, 0], []), yes(2), { term: 2 })
    const stands = { node: 3, event: 'timeout', role: 'candidate', vote: 3 }
    expect(found(...start(), heard, stands, send(3, 1, 'RequestVote', vote(2, 0, 0)))).toEqual([
      '5: S3 started an election in term 2, in which it was a follower. §5.2',
    ])
  })

  test('a leader that goes on in a later term', () => {
    const asked = recv(1, 3, 'RequestVote', vote(3, 0, 0), yes(3), { term: 3, vote: 3, role: 'leader' })
    expect(found(...start(), ...leads(1, 2), asked)[0]).toBe(
      '6: S1 stayed leader when it went from term 2 to term 3. §5.1',
    )
  })

  test('a new entry with the term of an older one', () => {
    const added = { node: 1, event: 'propose', log: [1, 1] }
    expect(found(...start([1]), ...leads(1, 2), added)).toEqual([
      '6: S1 added entry 2 with term 1, though it leads term 2. §5.3',
    ])
  })

  test('a candidate that claims a longer log', () => {
    const [stands = {}] = leads(3, 2)
    expect(found(...start([1]), stands, send(3, 1, 'RequestVote', vote(2, 2, 1)))).toEqual([
      '5: S3 told S1 that its log ends with entry 2 of term 1, but it ends with entry 1 of term 1. §5.4.1',
    ])
  })

  test('a leader that sends an entry from another place', () => {
    const [first = {}, second = {}] = leads(1, 2, { log: [1, 2] })
    const sent = send(1, 3, 'AppendEntries', append(2, [0, 0], [2]))
    expect(found(...start([1]), first, second, sent, goesOn(1))).toEqual([
      '6: S1 sent S3 an entry 1 of term 2 that is not in its own log. §5.3',
    ])
  })

  test('a leader that announces more than it has committed', () => {
    const sent = send(1, 3, 'AppendEntries', append(2, [1, 1], [], 1))
    expect(found(...start([1]), ...leads(1, 2), sent, goesOn(1))).toEqual([
      '6: S1 told S3 that entry 1 is committed, though it knows only of 0. §5.3',
    ])
  })

  test('an acknowledged entry that is lost in a restart', () => {
    const taken = recv(2, 1, 'AppendEntries', append(2, [0, 0], [2]), yes(2), { term: 2, log: [2] })
    const restart = { ...start([], 2)[1] }
    expect(
      found(...start(), ...leads(1, 2, { log: [2] }), taken, { node: 2, event: 'crash' }, restart),
    ).toEqual(['8: S2 had told S1 that it has entry 1, and lost it in a restart. Fig. 2'])
  })
})

describe('what a program may do is no problem', () => {
  test('to write a line only after several entries', () => {
    const sent = send(1, 3, 'AppendEntries', append(2, [0, 0], [2]))
    const more = { node: 1, event: 'state', log: [2] }
    expect(found(...start(), ...leads(1, 2), sent, more)).toEqual([])
  })

  test('to lose an entry in a restart that it has not acknowledged', () => {
    const added = { node: 1, event: 'propose', log: [2] }
    const restart = { ...start([], 2)[0], vote: 1 }
    expect(found(...start(), ...leads(1, 2), added, { node: 1, event: 'crash' }, restart)).toEqual([])
  })
})
