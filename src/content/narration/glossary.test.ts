import { expect, test } from 'vitest'
import { GLOSSARY } from './glossary.ts'

test('each form belongs to one word, and the word is one of its forms', () => {
  const forms = GLOSSARY.flatMap((entry) => entry.forms)
  expect(new Set(forms).size).toBe(forms.length)
  expect(GLOSSARY.filter(({ word, forms }) => !forms.includes(word))).toEqual([])
})

test.for(GLOSSARY)('$word is explained in one sentence, without itself', ({ forms, definition }) => {
  expect(definition).toMatch(/^[A-Z][^.]*\.$/)
  for (const form of forms) expect(definition).not.toMatch(new RegExp(`\\b${form}\\b`))
})
