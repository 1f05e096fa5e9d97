import { expect, test } from 'vitest'
import { importInChinese } from '../locales/testing/chinese.ts'
import { GLOSSARY, splitAtGlossaryTerms } from './glossary.ts'

const chinese = await importInChinese(() => import('./glossary.ts'))
const listTerms = (parts: ReturnType<typeof splitAtGlossaryTerms>) =>
  parts.flatMap(({ entry }) => entry?.word ?? [])

test('forms are unique across entries, and include their entry’s headword', () => {
  const forms = GLOSSARY.flatMap((entry) => entry.forms)
  expect(new Set(forms).size).toBe(forms.length)
  expect(GLOSSARY.filter(({ word, forms }) => !forms.includes(word))).toEqual([])
})

test.for(GLOSSARY)('$word has a one-sentence definition that is not circular', ({ forms, definition }) => {
  expect(definition).toMatch(/^[A-Z][^.]*\.$/)
  for (const form of forms) expect(definition).not.toMatch(new RegExp(`\\b${form}\\b`))
})

test('English terms are found as whole words, longest first', () => {
  const text = 'Leaders determine State Machine Safety, not the catalog’s log_size or a terminal.'
  expect(listTerms(splitAtGlossaryTerms(text))).toEqual(['leader', 'State Machine Safety'])
})

test('Chinese terms are found without spaces, longest first', () => {
  expect(
    listTerms(chinese.splitAtGlossaryTerms('领导者完整性和日志压缩与任期有关，见commitIndex字段。')),
  ).toEqual([
    '领导者完整性（Leader Completeness）',
    '日志压缩（log compaction）',
    '任期（term）',
    'commitIndex',
  ])
})

test('every Chinese entry gives its English term, and is found by each of its forms', () => {
  for (const [i, entry] of chinese.GLOSSARY.entries()) {
    expect(entry.word).toContain(GLOSSARY[i]?.word)
    for (const form of entry.forms)
      expect(listTerms(chinese.splitAtGlossaryTerms(`这${form}呢`))).toEqual([entry.word])
  }
})
