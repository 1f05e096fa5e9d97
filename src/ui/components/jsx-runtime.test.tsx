// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { tRich } from './rich-message.ts'
import { NarrationSentenceText } from './rich-text.tsx'

afterEach(cleanup)

/** Replaces every text node as Chrome's translator does, but keeps its wording. */
function translatePage(): void {
  document.body.normalize()
  for (const element of document.querySelectorAll('body :not(font)'))
    for (const node of [...element.childNodes].filter((child) => child instanceof Text))
      node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }))
}

function Status({ term }: { term: number }) {
  const isOdd = term % 2 === 1
  return (
    <p>
      Term {term}
      {isOdd && <b>!</b>} {isOdd ? 'odd' : <i>even</i>}
      <span>
        S{term}
        {isOdd && '*'}
      </span>
      {tRich('<b>{term}</b> of {total}', { term, total: term + 1 })}
      <NarrationSentenceText parts={[{ text: '|', strong: isOdd }, { text: `${term}` }]} />
    </p>
  )
}

test('text that is changed, added, removed or displaced stays current on a translated page', () => {
  const { container, rerender } = render(<Status term={1} />)
  const shown = [2, 3].map((term) => {
    translatePage()
    rerender(<Status term={term} />)
    return container.textContent
  })
  expect(shown).toEqual(['Term 2 evenS22 of 3|2', 'Term 3! oddS3*3 of 4|3'])
})

const Field = ({ unit }: { unit?: string }) => (
  <label>
    Delay{unit && ` in ${unit}`}
    <input />
  </label>
)

test('an element keeps its identity, and so its focus, when the text before it comes and goes', () => {
  const { rerender } = render(<Field />)
  const input = screen.getByLabelText('Delay')
  rerender(<Field unit="ms" />)
  expect(screen.getByLabelText('Delay in ms')).toBe(input)
})
