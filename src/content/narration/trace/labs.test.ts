import { describe, expect, test } from 'vitest'
import { append, found, leads, no, recv, start, vote, yes } from './testing/lab-kit.ts'

describe('a mistake that students make is named at its line', () => {
  test('a vote for an older log', () => {
    const asked = recv(2, 3, 'RequestVote', vote(2, 1, 1), yes(2), { term: 2, vote: 3 })
    expect(found(...start([1, 1]), asked)).toEqual([
      '4: S2 voted for S3, though S2’s own log is newer. §5.4.1',
    ])
  })

  test('two votes in a term', () => {
    const first = recv(2, 3, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: 3 })
    const second = recv(2, 1, 'RequestVote', vote(2, 0, 0), yes(2), { vote: 1 })
    expect(found(...start(), first, second)[0]).toBe(
      '5: S2 voted for S1 in term 2, though it had voted for S3. §5.2',
    )
  })

  test('an AppendEntries accepted without the entry before the new ones', () => {
    const sent = append(2, [3, 1], [2])
    const accepted = recv(2, 1, 'AppendEntries', sent, yes(2), { term: 2, log: [1, 2] })
    expect(found(...start([1]), accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though it lacks the entry before the new ones. §5.3',
    )
  })

  test('an AppendEntries accepted after an entry of another term', () => {
    const accepted = recv(2, 1, 'AppendEntries', append(3, [1, 2], [3]), yes(3), { term: 3, log: [1, 3] })
    expect(found(...start([1]), accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though their logs differ before the new entries. §5.3',
    )
  })

  test('a late AppendEntries that shortens the log', () => {
    const late = recv(2, 1, 'AppendEntries', append(1, [0, 0], [1]), yes(1), { log: [1] })
    expect(found(...start([1, 1, 1]), late)).toEqual([
      '4: S2 erased entries 2–3, though nothing from S1 conflicts with them. §5.3',
    ])
  })

  test('entries kept after a conflict', () => {
    const sent = append(2, [1, 1], [2])
    const kept = recv(2, 1, 'AppendEntries', sent, yes(2), { term: 2, log: [1, 2, 1] })
    expect(found(...start([1, 1, 1]), kept)[0]).toBe(
      '4: S2 replaced entry 2, but kept the entries after it. §5.3',
    )
  })

  test('an entry that is acknowledged, but not stored', () => {
    const sent = append(1, [1, 1], [1, 1])
    expect(found(...start([1]), recv(2, 1, 'AppendEntries', sent, yes(1), { log: [1, 1] }))).toEqual([
      '4: S2 told S1 that it has entry 3, but its log lacks it. §5.3',
    ])
  })

  test('an entry of an earlier term committed by counting', () => {
    expect(found(...start([1]), ...leads(1, 2), { node: 1, event: 'state', commit: 1 })).toEqual([
      '6: S1 committed entry 1 of term 1 by counting, though it leads term 2. §5.4.2',
    ])
  })

  test('a vote that is forgotten in a restart', () => {
    const voted = recv(2, 3, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: 3 })
    const again = { ...start([], 2)[1], vote: null }
    expect(found(...start(), voted, { node: 2, event: 'crash' }, again)).toEqual([
      '6: S2 voted for S3 in term 2 and forgot it. §5.2',
    ])
  })

  test('a leader that does not step down', () => {
    const refused = recv(2, 1, 'AppendEntries', append(2, [0, 0], []), no(5), { term: 5 })
    const ignored = recv(1, 2, 'AppendEntriesReply', no(5), null)
    const goesOn = { node: 1, event: 'propose', index: 1, command: 'x', log: [2] }
    expect(found(...start(), ...leads(1, 2), refused, ignored, goesOn)).toEqual([
      '7: S1 stayed leader in term 2, though S2’s AppendEntries reply has term 5. §5.1',
    ])
  })

  test('a commitIndex beyond the last new entry', () => {
    const leader = leads(1, 2, { log: [1, 2, 2], commit: 3 })
    const heartbeat = recv(2, 1, 'AppendEntries', append(2, [1, 1], [], 3), yes(2), { term: 2, commit: 2 })
    expect(found(...start([1, 1]), ...leader, heartbeat)[0]).toBe(
      '6: S2 set its commitIndex to 2, but may know only of 1. §5.3',
    )
  })

  test('a term that goes back', () => {
    expect(found(...start([], 4), { node: 3, event: 'state', term: 3 })).toEqual([
      '4: S3 went from term 4 back to term 3. §5.1',
    ])
  })

  test('entries applied out of order, twice, too early, or differently', () => {
    const apply = (node: number, index: number, command = `${index}`) => ({
      node,
      event: 'apply',
      index,
      command,
    })
    const committed = start([1, 1, 1, 1]).map((line) => ({ ...line, commit: 3 }))
    expect(found(...committed, apply(1, 1), apply(1, 3), apply(1, 2), apply(1, 4))).toEqual([
      '6: S1 applied entry 2 after entry 3. Fig. 2',
      '7: S1 applied entry 4 before it was committed. §5.3',
    ])
    expect(found(...committed, apply(1, 1), apply(1, 2), apply(1, 2), apply(1, 3))).toEqual([
      '6: S1 applied entry 2 twice. Fig. 2',
    ])
    expect(found(...committed, apply(1, 1, 'x'), apply(2, 1, 'y'))).toEqual([
      '5: S2 and S1 applied different commands as entry 1. Fig. 3',
    ])
  })

  test('a snapshot that is older than the state', () => {
    const snapshot = { Term: 1, LastIncludedIndex: 1, LastIncludedTerm: 1 }
    const committed = start([1, 1, 1]).map((line) => ({ ...line, commit: 3 }))
    const taken = recv(2, 1, 'InstallSnapshot', snapshot, yes(1), { snap: [1, 1], log: [], commit: 1 })
    expect(found(...committed, taken)[0]).toBe(
      '4: S2 installed a snapshot that is older than its own state. §7',
    )
  })

  test('a late snapshot that erases an acknowledged entry', () => {
    const committed = start([1]).map((line) => ({ ...line, commit: 1 }))
    const stored = recv(2, 1, 'AppendEntries', append(1, [1, 1], [1]), yes(1), { log: [1, 1] })
    const snapshot = { Term: 1, LastIncludedIndex: 1, LastIncludedTerm: 1 }
    const taken = recv(2, 1, 'InstallSnapshot', snapshot, yes(1), { snap: [1, 1], log: [] })
    expect(found(...committed, stored, taken)).toEqual([
      '5: S2 installed a snapshot that is older than its own state. §7',
    ])
  })

  test('a snapshot of a deposed leader, one with another term, and one of too much', () => {
    const snapshot = { Term: 2, LastIncludedIndex: 3, LastIncludedTerm: 1 }
    const taken = (term: number) =>
      recv(2, 1, 'InstallSnapshot', snapshot, yes(2), { term: 3, snap: [3, term], log: [], commit: 3 })
    expect(found(...start([], 3), taken(1))).toEqual([
      '4: S2 installed a snapshot from S1, whose term was over. §5.1',
    ])
    expect(found(...start([], 2), taken(3))).toEqual([
      '4: S2 installed S1’s snapshot, but took its last entry for one of term 3. §7',
    ])
    const committed = start([1, 1]).map((line) => ({ ...line, commit: 1 }))
    expect(found(...committed, { node: 2, event: 'state', snap: [2, 1], log: [] })).toEqual([
      '4: S2 took a snapshot up to entry 2, which was not committed yet. §7',
    ])
  })

  test('a server with only a snapshot that does not compare its last entry', () => {
    const compacted = start([], 3).map((line) => ({ ...line, commit: 4, snap: [4, 3] }))
    const voted = recv(2, 3, 'RequestVote', vote(4, 9, 2), yes(4), { term: 4, vote: 3 })
    expect(found(...compacted, voted)).toEqual(['4: S2 voted for S3, though S2’s own log is newer. §5.4.1'])
    const accepted = recv(2, 1, 'AppendEntries', append(4, [4, 2], [4]), yes(4), { term: 4, log: [4] })
    expect(found(...compacted, accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though their logs differ before the new entries. §5.3',
    )
  })

  test('an election won without a majority, and an entry committed without one', () => {
    const asks = (node: number, term: number) =>
      [1, 2, 3]
        .filter((peer) => peer !== node)
        .map((peer) => ({ node, event: 'send', peer, type: 'RequestVote', msg: vote(term, 0, 0) }))
    const [stands = {}, wins = {}] = leads(1, 2)
    const voted = recv(2, 1, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: 1 })
    const unaware = [2, 3].map((node) => ({ node, event: 'state' }))
    expect(found(...start(), stands, ...asks(1, 2), wins, ...unaware)).toEqual([
      '7: S1 became leader of term 2 without a majority. §5.2',
    ])
    const commits = { node: 1, event: 'state', log: [2], commit: 1 }
    const late = [2, 3].flatMap((peer) => {
      const msg = append(2, [0, 0], [2], 1)
      const taken = { term: 2, log: [2], commit: 1 }
      return [
        { node: 1, event: 'send', peer, type: 'AppendEntries', msg },
        recv(peer, 1, 'AppendEntries', msg, yes(2), taken),
      ]
    })
    expect(found(...start(), stands, ...asks(1, 2), voted, wins, commits, ...late)).toEqual([
      '9: S1 committed entry 1, though no majority stores it. §5.3',
    ])
  })

  test('two leaders in a term', () => {
    expect(found(...start(), ...leads(1, 2), ...leads(3, 2))).toEqual([
      '7: S3 and S1 both led in term 2. Fig. 3',
    ])
  })
})

describe('what Raft leaves free is no problem', () => {
  test('to refuse a vote, or entries', () => {
    const vetoed = recv(2, 3, 'RequestVote', vote(2, 5, 1), no(2), { term: 2 })
    const refused = recv(2, 3, 'AppendEntries', append(2, [0, 0], [2]), no(2))
    expect(found(...start([1]), vetoed, refused)).toEqual([])
  })

  test('to disregard a candidate while there is a leader (D 4.2.3)', () => {
    const disregarded = recv(2, 3, 'RequestVote', vote(9, 5, 1), no(1))
    expect(found(...start([1]), disregarded, { node: 2, event: 'state' })).toEqual([])
  })

  test('to drop the answer to a request of an earlier term', () => {
    const refused = recv(2, 1, 'AppendEntries', append(2, [0, 0], []), no(5), { term: 5 })
    const late = recv(1, 2, 'AppendEntriesReply', no(5), null)
    expect(
      found(...start(), ...leads(1, 2), refused, ...leads(1, 3), late, { node: 1, event: 'state' }),
    ).toEqual([])
  })

  test('to erase only the conflicting entry when refusing', () => {
    const refused = recv(2, 1, 'AppendEntries', append(3, [2, 2], [3]), no(3), { term: 3, log: [1] })
    expect(found(...start([1, 1]), refused)).toEqual([])
  })

  test('to learn from elsewhere what is committed', () => {
    const [one, two, three] = start([1, 1])
    expect(
      found({ ...one, commit: 2 }, two ?? {}, three ?? {}, ...leads(2, 2), {
        node: 2,
        event: 'state',
        commit: 2,
      }),
    ).toEqual([])
  })

  test('to forget, as a candidate, its own vote once another one leads the term', () => {
    const candidate = leads(1, 2)[0] ?? {}
    const yields = recv(1, 2, 'AppendEntries', append(2, [0, 0], []), yes(2), {
      vote: null,
      role: 'follower',
    })
    expect(found(...start(), candidate, yields)).toEqual([])
  })

  test('to lose in a crash what nobody was told', () => {
    const [, , three] = start()
    expect(
      found(...start(), { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' }, three ?? {}),
    ).toEqual([])
  })

  test('to leave out the line of a restart', () => {
    const stands = { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' }
    const votes = recv(3, 1, 'RequestVote', vote(2, 0, 0), yes(2), { term: 2, vote: 1, role: 'follower' })
    expect(found(...start(), stands, { node: 3, event: 'crash' }, votes)).toEqual([])
  })

  test('to leave out the lines of a crash and of the restart', () => {
    const stands = { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' }
    const goesOn = { node: 3, event: 'state', term: 1, vote: null, role: 'follower' }
    expect(found(...start(), stands, goesOn)).toEqual([])
  })

  test('to write the next run into the same file', () => {
    const run = [...start([], 0), ...leads(1, 2), { node: 2, event: 'state', term: 2 }]
    const fewer = [...start([], 0).slice(0, 2), ...leads(2, 1)]
    expect(found(...run, ...run, ...fewer, ...run)).toEqual([])
    // Here S3 goes on, so the others have lost what they knew.
    const asked = { node: 1, event: 'send', peer: 3, type: 'RequestVote', msg: vote(2, 0, 0) }
    const third = { node: 3, event: 'state', term: 2 }
    expect(found(...run, asked, ...start([], 0).slice(0, 2), third)).toContain(
      '8: S1 went from term 2 back to term 0. §5.1',
    )
  })
})
