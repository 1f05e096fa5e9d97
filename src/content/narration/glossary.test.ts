import { expect, test } from 'vitest'
import { GLOSSARY } from './glossary.ts'

test('forms are unique across entries, and include their entry’s headword', () => {
  const forms = GLOSSARY.flatMap((entry) => entry.forms)
  expect(new Set(forms).size).toBe(forms.length)
  expect(GLOSSARY.filter(({ word, forms }) => !forms.includes(word))).toEqual([])
})

test.for(GLOSSARY)('$word has a one-sentence definition that is not circular', ({ forms, definition }) => {
  expect(definition).toMatch(/^[A-Z][^.]*\.$/)
  for (const form of forms) expect(definition).not.toMatch(new RegExp(`\\b${form}\\b`))
})
