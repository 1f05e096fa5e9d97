import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sourceText } from '#tooling/testing/source-text.ts'
import { LIGHT_THEME_TERM_COLORS, renderLogDiagramSvg } from './board-image.ts'
import { analyzeLogBoard } from './model/analyze.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'

const font = 'AAAA'

function figure8() {
  const decoded = decodeClusterLogsFromUrl('124.12.12.1.13d')
  if (!decoded.ok) throw new Error(decoded.sentence)
  return { board: decoded.board, solution: analyzeLogBoard(decoded.board) }
}

test("the image uses the light theme's term colors", () => {
  const css = readFileSync('src/app/tokens.css', 'utf8')
  const light = LIGHT_THEME_TERM_COLORS.map((_, i) => new RegExp(`--term-${i + 1}: (#\\w+)`).exec(css)?.[1])
  expect(LIGHT_THEME_TERM_COLORS).toEqual(light)
})

test('an image without the solution reveals no answers', () => {
  const { svg } = renderLogDiagramSvg(figure8().board, { colored: true, solution: null, font })
  expect(
    svg
      .match(/<text[^>]*>[^<]*/g)
      ?.map((text) => text.replace(/.*>/, ''))
      .join(' '),
  ).toBe('1 2 3 S1 1 2 4 S2 1 2 S3 1 2 S4 1 S5 down 1 3')
  expect(svg).not.toMatch(/fill-opacity="1"|<path/)
})

test('a monochrome image with the solution shows who can win', () => {
  const { board, solution } = figure8()
  const { svg } = renderLogDiagramSvg(board, { colored: false, solution, font })
  expect(svg).toContain(
    `${sourceText('boardWins', { server: 'S1' })} ${sourceText('boardVoters', { voters: 'S2, S3 and S4', count: 3 })}`,
  )
  expect(svg).toContain('not committed')
  expect(LIGHT_THEME_TERM_COLORS.filter((color) => svg.includes(color))).toEqual([])
})
