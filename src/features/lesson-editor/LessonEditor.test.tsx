// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { parseLessonFile } from '#content/lessons/markdown/lesson-file.ts'
import { decodeLessonLink, encodeLessonLink } from '#services/lessons/lesson-links.ts'
import { listOwnLessons, saveOwnLesson } from '#services/lessons/own-lessons.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import { listFalseClaims } from './false-claims.ts'
import { LessonEditor } from './LessonEditor.tsx'
import { LESSON_TEMPLATE } from './template.ts'

vi.mock('#ui/workspace/SiteHeader.tsx', () => ({ SiteHeader: () => null }))

afterEach(() => {
  cleanup()
  localStorage.clear()
})

const getField = () => screen.getByRole<HTMLTextAreaElement>('textbox')
const type = (value: string) => fireEvent.change(getField(), { target: { value } })
const listSavedTexts = () => listOwnLessons().map(({ text }) => text)

test('the template has no mistakes, and a false claim is reported on its line', () => {
  const check = (text: string) => {
    const parsed = parseLessonFile(text)
    return parsed.ok ? listFalseClaims(parsed.lesson, parsed.sections) : [parsed]
  }
  expect(check(LESSON_TEMPLATE)).toEqual([])
  const line = LESSON_TEMPLATE.split('\n').indexOf('> expect: {committed: 1}') + 1
  expect(check(LESSON_TEMPLATE.replace('committed: 1', 'committed: 2'))).toMatchObject([{ line }])
})

test('a copy is saved once it is edited, even with a mistake, which leads to its line', async () => {
  render(<LessonEditor initial={LESSON_TEMPLATE} />)
  expect(listSavedTexts()).toEqual([])
  const text = LESSON_TEMPLATE.replace('at: 90 ms', 'at: soon')
  type(`${text}x`)
  type(text)
  expect(listSavedTexts()).toEqual([text])
  fireEvent.click(
    await screen.findByRole('button', { name: sourcePattern('unexpectedValue') }, { timeout: 30_000 }),
  )
  expect(text.slice(getField().selectionStart, getField().selectionEnd)).toBe('> at: soon')
})

test('an edit does not overwrite what another tab has saved', () => {
  const { saved } = saveOwnLesson('first', null)
  render(<LessonEditor initial={saved} />)
  saveOwnLesson('other tab', saved)
  type('this tab')
  expect(listSavedTexts().sort()).toEqual(['other tab', 'this tab'])
})

test('a link has no speaker notes, but its author still sees them', async () => {
  const link = (await encodeLessonLink(LESSON_TEMPLATE)) ?? ''
  const hasNotes = async () => {
    const lesson = await decodeLessonLink(link)
    return typeof lesson === 'string' ? lesson : lesson.scenes[0]?.scenario.stops[0]?.notes !== ''
  }
  expect(await hasNotes()).toBe(false)
  saveOwnLesson(LESSON_TEMPLATE, null)
  expect(await hasNotes()).toBe(true)
  expect(await decodeLessonLink(link.slice(0, -9))).toEqual(expect.any(String))
})
