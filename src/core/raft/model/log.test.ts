import { describe, expect, it } from 'vitest'
import { clientId, logIndex, term } from '../../base/ids.ts'
import { entriesFromTerms, formatLogTerms, logFromTerms } from '../testing/server-test-bench.ts'
import type { RequestId } from './commands.ts'
import {
  appendToLog,
  compactLogTo,
  copyLog,
  emptyLog,
  emptyLogAfterSnapshot,
  entriesBetween,
  entryAt,
  firstIndex,
  firstIndexOfTerm,
  type LogEntry,
  lastIndex,
  lastIndexOfTerm,
  lastTerm,
  termAt,
  truncateLogFrom,
} from './log.ts'

const entry = (digit: string, index: number) =>
  entriesFromTerms(digit, index)[0] as ReturnType<typeof entryAt>

describe('a log (§5.3)', () => {
  it('counts from 1, and has term 0 before its first entry', () => {
    const log = logFromTerms('1123')
    expect([lastIndex(log), lastTerm(log), termAt(log, logIndex(0)), termAt(log, logIndex(3))]).toEqual([
      4, 3, 0, 2,
    ])
    expect([lastIndex(emptyLog()), lastTerm(emptyLog())]).toEqual([0, 0])
  })

  it.each([0, 5])('throws for the missing index %i', (index) => {
    expect(() => entryAt(logFromTerms('1123'), logIndex(index))).toThrow('Assertion failed')
  })

  it('rejects an out-of-order append', () => {
    expect(() => appendToLog(logFromTerms('11'), entry('1', 4))).toThrow('in order')
  })

  it('clamps a range of entries to its end', () => {
    const log = logFromTerms('1123')
    truncateLogFrom(log, logIndex(4))
    const stretch = (from: number, to: number) =>
      entriesBetween(log, logIndex(from), logIndex(to)).map(({ index }) => index)
    expect([stretch(2, 3), stretch(3, 9), stretch(4, 9), stretch(3, 2)]).toEqual([[2, 3], [3], [], []])
  })

  it.each([
    ['1122233', 7, 6],
    ['1122233', 4, 3],
    ['1122233', 1, 1],
    ['1111', 4, 1],
  ])('in %s, the term of entry %i starts at index %i', (terms, index, first) => {
    expect(firstIndexOfTerm(logFromTerms(terms), logIndex(index))).toBe(first)
  })

  it.each([
    ['1122244', 2, 7, 5],
    ['1122244', 2, 4, 4],
    ['1122244', 2, 2, null],
    ['1122244', 3, 7, null],
    ['1122244', 4, 99, 7],
    ['', 1, 3, null],
  ])('in %s the last entry of term %i up to %i is %s', (terms, wanted, from, last) => {
    expect(lastIndexOfTerm(logFromTerms(terms), term(wanted), logIndex(from))).toBe(last)
  })
})

/** A third entry that came from a client. */
const requested = (value: string): LogEntry => ({
  index: logIndex(3),
  term: term(2),
  command: { kind: 'Put', key: 'x', value },
  request: { client: clientId(11), serial: 1, session: null, firstOpen: 1 },
})

const ofRequest = (other: Partial<RequestId>): LogEntry => {
  const entry = requested('v')
  return { ...entry, request: entry.request && { ...entry.request, ...other } }
}

describe('copies of a log are independent', () => {
  it('appending does not affect the copy', () => {
    const log = logFromTerms('11')
    const copy = copyLog(log)
    appendToLog(log, entry('2', 3))
    expect([formatLogTerms(log), formatLogTerms(copy)]).toEqual(['112', '11'])
  })

  it('both copies can append different entries', () => {
    const log = logFromTerms('11')
    const other = copyLog(log)
    appendToLog(log, entry('2', 3))
    appendToLog(other, entry('3', 3))
    expect([formatLogTerms(log), formatLogTerms(other)]).toEqual(['112', '113'])
  })

  it('truncating and appending does not affect the copy', () => {
    const log = logFromTerms('1122')
    const copy = copyLog(log)
    truncateLogFrom(log, logIndex(3))
    appendToLog(log, entry('3', 3))
    appendToLog(log, entry('3', 4))
    expect([formatLogTerms(log), formatLogTerms(copy)]).toEqual(['1133', '1122'])
  })

  it('copies that append equal entries keep sharing the buffer', () => {
    const log = logFromTerms('11')
    const other = copyLog(log)
    appendToLog(log, requested('v'))
    appendToLog(other, requested('v'))
    expect(other).toEqual(log)
    expect(other.buffer).toBe(log.buffer)
  })

  it.each([
    ['another value', requested('w')],
    ['another request', ofRequest({ serial: 2 })],
    ['another client', ofRequest({ client: clientId(12) })],
    ['another session', ofRequest({ session: logIndex(1) })],
    ['other open requests', ofRequest({ firstOpen: 0 })],
    ['no request', { ...requested('v'), request: null }],
    ['another term', { ...requested('v'), term: term(3) }],
  ])('copies diverge when one appends an entry with %s', (_, entry) => {
    const log = logFromTerms('11')
    const other = copyLog(log)
    appendToLog(log, requested('v'))
    appendToLog(other, entry)
    expect([log.buffer[2], other.buffer[2]]).toEqual([requested('v'), entry])
  })
})

/** A log with its first `base` entries in a snapshot. */
function compacted(terms: string, base: number) {
  const log = logFromTerms(terms)
  compactLogTo(log, logIndex(base))
  return log
}

describe('a log after a snapshot (§7)', () => {
  it.each([
    { terms: '1123', base: 2, after: '23', last: [4, 3], first: 3 },
    { terms: '1123', base: 3, after: '3', last: [4, 3], first: 4 },
    { terms: '1123', base: 4, after: '', last: [4, 3], first: 5 },
  ])('compacting $terms through $base leaves $after and keeps the last index and term', (row) => {
    const log = compacted(row.terms, row.base)
    expect(formatLogTerms(log)).toBe(row.after)
    expect([lastIndex(log), lastTerm(log)]).toEqual(row.last)
    expect(firstIndex(log)).toBe(row.first)
  })

  it('knows the term of the snapshot’s last entry, and of none before', () => {
    const log = compacted('1123', 3)
    expect([termAt(log, logIndex(3)), termAt(log, logIndex(4))]).toEqual([2, 3])
    for (const gone of [0, 1, 2]) expect(() => termAt(log, logIndex(gone))).toThrow('Assertion failed')
    expect(() => entryAt(log, logIndex(3))).toThrow('Assertion failed')
  })

  it('can be compacted again', () => {
    const log = compacted('112345', 2)
    compactLogTo(log, logIndex(4))
    expect([
      log.lastCompactedIndex,
      log.lastCompactedTerm,
      formatLogTerms(log),
      entryAt(log, logIndex(5)).index,
    ]).toEqual([4, 3, '45', 5])
    for (const nothing of [4, 7])
      expect(() => compactLogTo(log, logIndex(nothing))).toThrow('something to compact')
  })

  it('accepts entries after the snapshot', () => {
    const log = emptyLogAfterSnapshot(logIndex(4), term(3))
    expect([lastIndex(log), lastTerm(log)]).toEqual([4, 3])
    expect(() => appendToLog(log, entry('3', 4))).toThrow('in order')
    appendToLog(log, entry('3', 5))
    expect([formatLogTerms(log), entryAt(log, logIndex(5)).index]).toEqual(['3', 5])
  })

  it('can be truncated only after the snapshot', () => {
    const log = compacted('1123', 2)
    expect(() => truncateLogFrom(log, logIndex(2))).toThrow('something to remove')
    truncateLogFrom(log, logIndex(3))
    expect([lastIndex(log), lastTerm(log)]).toEqual([2, 1])
  })

  it.each([
    [1, 9, [4, 5, 6]],
    [4, 5, [4, 5]],
    [5, 6, [5, 6]],
    [1, 3, []],
    [2, 4, [4]],
    [7, 9, []],
  ])('returns the uncompacted entries from %i to %i: %j', (from, to, found) => {
    const indices = entriesBetween(compacted('112334', 3), logIndex(from), logIndex(to))
    expect(indices.map(({ index }) => index)).toEqual(found)
  })

  it.each([
    ['112222', 3, 6, 4, 'the snapshot hides where the term began'],
    ['112233', 2, 4, 3, 'a term that begins right after the snapshot'],
    ['112233', 3, 6, 5, 'a term that begins further on'],
    ['112233', 3, 3, 3, 'the snapshot’s last index'],
  ])('in %s, compacted to %i, the term of entry %i starts at index %i: %s', (terms, base, index, first) => {
    expect(firstIndexOfTerm(compacted(terms, base), logIndex(index))).toBe(first)
  })

  it.each([
    { terms: '112244', base: 3, wanted: 2, from: 6, last: 4, why: 'after the snapshot' },
    { terms: '112244', base: 4, wanted: 2, from: 6, last: 4, why: 'the last one in the snapshot' },
    { terms: '112244', base: 4, wanted: 1, from: 6, last: null, why: 'hidden in it' },
    { terms: '112244', base: 4, wanted: 3, from: 6, last: null, why: 'there is none' },
    {
      terms: '112244',
      base: 4,
      wanted: 2,
      from: 3,
      last: null,
      why: 'the search begins before the boundary',
    },
    { terms: '112244', base: 6, wanted: 4, from: 6, last: 6, why: 'nothing but the snapshot' },
  ])('in $terms, compacted to $base, the last of term $wanted up to $from is $last: $why', (row) => {
    const found = lastIndexOfTerm(compacted(row.terms, row.base), term(row.wanted), logIndex(row.from))
    expect(found).toBe(row.last)
  })

  it('compacting, appending and truncating do not affect a copy', () => {
    const log = logFromTerms('1122')
    const copy = copyLog(log)
    compactLogTo(log, logIndex(2))
    appendToLog(log, entry('3', 5))
    expect([formatLogTerms(log), formatLogTerms(copy), copy.lastCompactedIndex]).toEqual(['223', '1122', 0])
    truncateLogFrom(log, logIndex(3))
    appendToLog(log, entry('4', 3))
    expect([formatLogTerms(log), formatLogTerms(copy)]).toEqual(['4', '1122'])
  })

  it('compaction does not restore truncated entries', () => {
    const log = logFromTerms('112222')
    truncateLogFrom(log, logIndex(5))
    compactLogTo(log, logIndex(2))
    appendToLog(log, entry('3', 5))
    expect([formatLogTerms(log), lastIndex(log)]).toEqual(['223', 5])
  })
})
