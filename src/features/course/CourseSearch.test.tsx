// @module-tag slow
import { fireEvent, render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { loadCatalogForChunk } from '#services/ui-state/language.ts'
import { CourseSearch } from './CourseSearch.tsx'

vi.spyOn(await import('#services/ui-state/language.ts'), 'loadCatalogForChunk')

const WAIT = { timeout: 60_000 }

test('only a Chinese query downloads the translation, and a failed download is told and tried again', async () => {
  render(<CourseSearch />)
  const search = (value: string) => fireEvent.change(screen.getByRole('searchbox'), { target: { value } })
  search('what is a term')
  const href = screen.getAllByRole('link')[0]?.getAttribute('href')
  expect(loadCatalogForChunk).not.toHaveBeenCalled()

  vi.mocked(loadCatalogForChunk).mockRejectedValueOnce(new Error('offline'))
  search('任')
  await screen.findByText(sourceText('searchLanguageFailed'), {}, WAIT)

  search('任期')
  const [first] = await screen.findAllByRole('link', {}, WAIT)
  expect(first?.getAttribute('href')).toBe(href)
  expect(first?.textContent).not.toMatch(/\p{sc=Han}/u)
})
