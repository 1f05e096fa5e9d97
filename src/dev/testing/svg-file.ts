import { readFileSync } from 'node:fs'
import type { ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { escapeXml, formatSvgNumber } from '#ui/sharing/svg-export/svg-attributes.ts'

const DRAWING_RULES = [
  'src/ui/pictures/common/scene.css',
  'src/ui/pictures/ring/drawing/ring.css',
  'src/ui/pictures/ring/drawing/sites.css',
  'src/ui/pictures/logs/logs-drawing.css',
  'src/ui/pictures/close-up/figures/figure.css',
  'src/ui/pictures/close-up/close-up.css',
].flatMap(readStyleRules)
const LIGHT_THEME = readStyleRules('src/app/tokens.css').find(({ selectorText }) =>
  selectorText.startsWith(':root'),
)
/** An SVG that is shown as an image cannot load a font. The fallback is no wider than Inter, so labels still fit. */
const FONT_FAMILY = 'Inter, Arial, sans-serif'

/**
 * Renders a drawing as a standalone SVG file in the light theme. For readable diffs, it has one element or style rule
 * per line, only the rules that apply, and rounded numbers. It needs a DOM.
 */
export function renderSvgFile(drawing: ReactElement): string {
  const page = document.createElement('div')
  page.innerHTML = renderToStaticMarkup(drawing)
  const svg = page.firstElementChild as Element
  svg.setAttribute('xmlns', 'http://www.w3.org/2000/svg')
  svg.setAttribute('viewBox', `0 0 ${svg.getAttribute('width')} ${svg.getAttribute('height')}`)
  const style = ['<style>', ...indent(listStyles(page)), '</style>']
  const [startTag, ...rest] = formatElement(svg)
  return [startTag, ...indent(style), ...rest, ''].join('\n')
}

/** Parses a style sheet, leaving out its at-rules. */
function readStyleRules(path: string): CSSStyleRule[] {
  const style = document.head.appendChild(document.createElement('style'))
  style.textContent = readFileSync(path, 'utf8')
  const rules = [...(style.sheet?.cssRules ?? [])]
  style.remove()
  return rules.filter((rule) => rule instanceof CSSStyleRule)
}

/** Lists the rules that match anything on a page, after the design tokens that are used. */
function listStyles(page: Element): string[] {
  const matching = DRAWING_RULES.filter(({ selectorText }) => page.querySelector(selectorText) !== null)
  const rules = [
    'svg { background: var(--surface); }',
    ...matching.map(({ cssText }) => cssText.replace(/\s+/g, ' ')),
  ]
  const tokens = new Set([...rules, page.innerHTML].join().match(/(?<=var\()[\w-]+/g))
  return [...[...tokens].sort().map((name) => `:root { ${name}: ${readToken(name)}; }`), ...rules]
}

const readToken = (name: string) =>
  name === '--font-ui' ? FONT_FAMILY : LIGHT_THEME?.style.getPropertyValue(name)

function formatElement(element: Element): string[] {
  const { localName, attributes, children, textContent } = element
  const pairs = [...attributes].map(({ name, value }) => `${name}="${escapeXml(roundNumbers(value))}"`)
  const tag = [localName, ...pairs].join(' ')
  if (!element.hasChildNodes()) return [`<${tag}/>`]
  if (children.length === 0) return [`<${tag}>${escapeXml(textContent)}</${localName}>`]
  // A line break between the parts of a text would be drawn as a space.
  if (localName === 'text') return [`<${tag}>${roundNumbers(element.innerHTML)}</text>`]
  return [`<${tag}>`, ...indent([...children].flatMap(formatElement)), `</${localName}>`]
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`)

/** Rounds to two decimals. The last bits of a sine vary by platform, so they are dropped first and cannot break a tie. */
const roundNumbers = (text: string): string =>
  text.replace(/-?\d+\.\d{3,}(e-\d+)?/g, (number) => formatSvgNumber(Number(Number(number).toFixed(6))))
