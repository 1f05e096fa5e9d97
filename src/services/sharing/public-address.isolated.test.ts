import { afterEach, expect, test, vi } from 'vitest'
import { setPageDocument } from '../routing/page-document.ts'
import { parseHostedAddress, parsePageAddress } from './hosted-address.ts'
import { buildPublicUrl, getLinkReach, setHostedAddress } from './public-address.ts'

const HOSTED = 'https://example.org/raft/'

afterEach(() => {
  setHostedAddress('')
  setPageDocument(null)
  vi.unstubAllGlobals()
})

test.each([
  'http://localhost:4173/',
  'https://LOCALHOST./',
  'http://raft.localhost/',
  'http://127.0.0.1:4173/',
  'http://127.8.9.10/',
  'http://[::1]:4173/',
  'http://[::ffff:127.0.0.1]/',
  'http://0.0.0.0:4173/',
  'file:///home/ann/whitewater.html',
  'blob:https://example.org/1234',
  'content://downloads/1',
  'about:srcdoc',
])('links made at %s are local until a hosted copy is known', (href) => {
  vi.stubGlobal('location', { href: `${href}#/learn` })
  expect(getLinkReach()).toEqual({ kind: 'local' })
  expect(buildPublicUrl('#/teach')).toBe(`${new URL(href)}#/teach`)
  setHostedAddress(HOSTED)
  expect(buildPublicUrl('#/teach')).toBe(`${HOSTED}#/teach`)
})

test.each([
  ['http://192.168.1.5:4173/', 'http://192.168.1.5:4173/'],
  ['http://laptop.local:4173/', 'http://laptop.local:4173/'],
  ['https://localhost.example.org/', 'https://localhost.example.org/'],
  ['https://127.0.0.1.example.org/', 'https://127.0.0.1.example.org/'],
  ['https://ann:secret@here/', 'https://here/'],
  ['https://here/?lang=zh-CN#/learn', 'https://here/'],
  ['https://here/app.html?theme=dark&lang=en', 'https://here/app.html'],
  ['https://here/?fbclid=a&utm_source=b&never_heard_of=c#/learn', 'https://here/'],
])('links made at %s lead to %s, even if a hosted copy is known', (href, address) => {
  vi.stubGlobal('location', { href })
  setHostedAddress(HOSTED)
  expect(buildPublicUrl('#/teach')).toBe(`${address}#/teach`)
})

test.each([
  ['?fbclid=a', ''],
  ['?utm_source=a&id=7&gclid=b&UTM_Medium', '?id=7'],
  ['?sig=a%20b+c/d&raw&msclkid=e', '?sig=a%20b+c/d&raw'],
])('a saved web page at %s keeps what its host may need: "%s"', (query, kept) => {
  const page = 'https://example.edu/week-7.html'
  vi.stubGlobal('location', { href: page + query })
  setPageDocument({ title: '', fragment: '#/learn/m1.abc' })
  expect(buildPublicUrl('#/teach')).toBe(`${page}${kept}#/teach`)
  expect(parsePageAddress(page + query)).toEqual({ ok: true, address: page + kept })
})

test('only a link for an audience takes the language to the hosted copy', () => {
  vi.stubGlobal('location', { href: 'http://localhost/?lang=zh-CN&theme=dark' })
  setHostedAddress(HOSTED)
  expect(buildPublicUrl('#/teach')).toBe(`${HOSTED}#/teach`)
  expect(buildPublicUrl('#/teach', { keepsLanguage: true })).toBe(`${HOSTED}?lang=zh-CN#/teach`)
})

test.each([
  [' https://example.org/raft\n', HOSTED],
  ['example.org/raft', HOSTED],
  ['HTTPS://ann:secret@Example.org:443/raft/?lang=zh-CN#/learn/two-leaders', HOSTED],
  ['https://example.org/raft/embed.html?controls=0#w1.abc', HOSTED],
  ['https://example.org/raft/index.html', `${HOSTED}index.html`],
  ['https://example.org/raft/whitewater.html#/teach', `${HOSTED}whitewater.html`],
  ['https://example.org/raft-1.1', 'https://example.org/raft-1.1/'],
  ['https://example.org/"><script>', 'https://example.org/%22%3E%3Cscript%3E/'],
  ['192.168.1.5:4173', 'http://192.168.1.5:4173/'],
  ['laptop.local', 'http://laptop.local/'],
  ['laptop:4173/', 'http://laptop:4173/'],
])('reads %j as the hosted copy %s', (text, address) => {
  expect(parseHostedAddress(text)).toEqual({ ok: true, address })
})

test.each([
  ['', 'invalid'],
  ['raft', 'invalid'],
  ['my site.org', 'invalid'],
  ['javascript:alert(1)', 'invalid'],
  ['java\nscript:alert(1)//example.org', 'invalid'],
  ['data:text/html,<script>alert(1)</script>', 'invalid'],
  ['mailto:ann@example.org', 'invalid'],
  ['https://a"onload="alert(1)', 'invalid'],
  ['localhost:4173', 'local'],
  ['http://127.1/', 'local'],
  ['file:///home/ann/whitewater.html', 'local'],
])('rejects %j as a hosted copy, because it is %s', (text, problem) => {
  expect(parseHostedAddress(text)).toEqual({ ok: false, problem })
})
