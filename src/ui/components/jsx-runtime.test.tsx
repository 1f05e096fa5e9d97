import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { tRich } from './rich-message.ts'
import { NarrationSentenceText } from './rich-text.tsx'

afterEach(cleanup)

const TRANSLATORS = ['replaces', 'inserts and removes', 'merges', 'wraps', 'copies'] as const

/** Changes every text node as one of the browsers' translators does, but keeps its wording. */
function translatePage(how: (typeof TRANSLATORS)[number]): void {
  if (how === 'merges') document.body.normalize()
  for (const parent of document.querySelectorAll('body :not(font)'))
    for (const text of [...parent.childNodes].filter((child) => child instanceof Text)) {
      const font = Object.assign(document.createElement('font'), { textContent: text.data })
      if (how === 'inserts and removes') {
        parent.insertBefore(font, text)
        parent.removeChild(text)
      } else parent.replaceChild(how === 'copies' ? text.cloneNode() : font, text)
      if (how === 'wraps') font.replaceChildren(text)
    }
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

test.for(TRANSLATORS)(
  'changed, added, removed and displaced text stays current under a translator that %s nodes',
  (how) => {
    const { container, rerender } = render(<Status term={1} />)
    const shown = [2, 3].map((term) => {
      translatePage(how)
      rerender(<Status term={term} />)
      return container.textContent
    })
    expect(shown).toEqual(['Term 2 evenS22 of 3|2', 'Term 3! oddS3*3 of 4|3'])
  },
)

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
