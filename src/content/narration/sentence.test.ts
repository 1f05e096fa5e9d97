import { expect, test } from 'vitest'
import { formatEventSentenceAsText, splitLeadingName, tSentence } from './sentence.ts'

const sentence = (message: string) => ({ subject: 'S1', parts: tSentence(message), rule: '§5.1' })

test('bold text becomes a part of its own, and values are not parsed as markup', () => {
  expect(tSentence('{server} <b>was placed in {site}</b>.', { server: 'S1', site: '<b>{x}' })).toEqual([
    { text: 'S1 ' },
    { text: 'was placed in <b>{x}', strong: true },
    { text: '.' },
  ])
})

test('the text of an event names its subject once', () => {
  expect(formatEventSentenceAsText(sentence('S1 <b>fell asleep</b>.'))).toBe('S1 fell asleep. §5.1')
})

test('the name is split off only if the sentence begins with it as a word', () => {
  expect(splitLeadingName(sentence('S1 crashed.'))).toEqual({ name: 'S1', rest: [{ text: 'crashed.' }] })
  for (const text of ['S1’s disk stalled.', 'S10 crashed.', 'The leader is S1.'])
    expect(splitLeadingName(sentence(text))).toEqual({ name: '', rest: [{ text }] })
})
