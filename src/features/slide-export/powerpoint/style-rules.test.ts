import { expect, test } from 'vitest'
import { selectStyles, splitStyleSheet } from './style-rules.ts'

const select = (css: string) => selectStyles(splitStyleSheet(css), new Set(['slide', 'ring']))

test.each([
  'body{margin:0}',
  '.slide .ring::before{opacity:.5}',
  '.menu,.ring{color:red}',
  '.menu,h2{color:red}',
  '.ring:not(.menu){color:red}',
  ':is(.menu,.ring) text{color:red}',
  ':is(.menu,:not(:has(.tab))){color:red}',
  "a[href$='.pdf']{color:red}",
  '@font-face{font-family:Inter;src:url(data:font/woff2;base64,AAAA)}',
  '@keyframes fade{33.3%{opacity:0}}',
])('keeps a rule that can apply: %s', (css) => {
  expect(select(css)).toBe(css)
})

test.each([
  ['.menu{color:red}.ring{color:blue}', '.ring{color:blue}'],
  ['.slide .menu,.ring.open{color:red}', ''],
  ['@layer base;.menu{color:red}', '@layer base;'],
  ['@media (min-width:9px){.menu{top:0}.ring{top:1px}}', '@media (min-width:9px){.ring{top:1px}}'],
  ['/* See menu.css. */.slide>.ring{top:0}', '.slide&gt;.ring{top:0}'],
])('selects from %s', (css, expected) => {
  expect(select(css)).toBe(expected)
})
