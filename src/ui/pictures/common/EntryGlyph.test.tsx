import { render } from '@testing-library/react'
import { expect, test } from 'vitest'
import { EntryGlyph } from './EntryGlyph.tsx'
import { estimateLabelWidth } from './geometry.ts'

const SIZES = [
  { width: 68, height: 48 },
  { width: 37, height: 60 },
  { width: 40, height: 28 },
  { width: 44, height: 18 },
  { width: 21, height: 12 },
]

test.for(SIZES)(
  'a long command and a long term share a cell of $width × $height without touching',
  (size) => {
    for (const term of [7, 12, 345]) {
      const { container } = render(
        <svg aria-hidden="true">
          <EntryGlyph look="stored" term={term} label="color←turquoise" minFontSize={10} {...size} />
        </svg>,
      )
      const [first, second] = [...container.querySelectorAll('text')].map((text) => {
        const [x = 0, y = 0, fontSize = 0] = ['x', 'y', 'font-size'].map((name) =>
          Number(text.getAttribute(name)),
        )
        const width = estimateLabelWidth(text.textContent, fontSize)
        const left = text.matches('.entry-term') ? x : x - width / 2
        expect([left >= 0, left + width <= size.width, fontSize >= 10]).toEqual([true, true, true])
        return { left, right: left + width, top: y - 0.75 * fontSize, bottom: y }
      })
      expect(!first || !second || first.right <= second.left || first.bottom <= second.top).toBe(true)
    }
  },
)

test.for([
  { width: 100, height: 45, lines: ['balance←1000'] },
  { width: 68, height: 45, lines: ['balance', '←1000'] },
  { width: 32, height: 45, lines: ['ba…←', '1000'] },
  { width: 60, height: 28, lines: ['balance←…'] },
])('a cell of $width × $height writes a long command as $lines', ({ lines, ...size }) => {
  const { container } = render(
    <svg aria-hidden="true">
      <EntryGlyph look="stored" term={1} label="balance←1000" minFontSize={10} {...size} />
    </svg>,
  )
  expect([...container.querySelectorAll('.entry-label')].map((text) => text.textContent)).toEqual(lines)
})

test('a term that is too long for its cell leaves an ellipsis', () => {
  const { container } = render(
    <svg aria-hidden="true">
      <EntryGlyph look="stored" term={12345} label="" minFontSize={10} width={21} height={21} />
    </svg>,
  )
  expect(container.textContent).toBe('…')
})

test('a command without a term leaves room for its arrow, which is wider than a letter', () => {
  const { container } = render(
    <svg aria-hidden="true">
      <EntryGlyph
        look="committed"
        term={1}
        label="x←7"
        hasTerm={false}
        minFontSize={10}
        width={58}
        height={82}
      />
    </svg>,
  )
  const widthInInterEm = 2.05
  const fontSize = Number(container.querySelector('text')?.getAttribute('font-size'))
  expect(widthInInterEm * fontSize).toBeLessThan(58)
})
