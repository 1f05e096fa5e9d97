import { expect, test } from 'vitest'
import { buildEmbedCode, buildEmbedUrl } from './embed-code.ts'
import { setHostedAddress } from './public-address.ts'

test('the code is one iframe at the public address, whatever the title has in it', () => {
  const title = '"></iframe><script>Q&amp;A 课'
  setHostedAddress('https://example.org/raft/')
  const { body } = new DOMParser().parseFromString(
    buildEmbedCode(buildEmbedUrl('#/learn/two-leaders'), title),
    'text/html',
  )
  expect([...body.querySelectorAll('*')]).toMatchObject([
    {
      localName: 'iframe',
      title,
      width: '100%',
      src: 'https://example.org/raft/embed.html#/learn/two-leaders',
    },
  ])
})

test.each([
  ['https://example.org/raft/index.html', 'https://example.org/raft/embed.html#w1.abc'],
  ['https://example.org/raft/week-7.html', 'https://example.org/raft/week-7.html#w1.abc'],
])('the hosted copy %s embeds a scenario as %s', (address, url) => {
  setHostedAddress(address)
  expect(buildEmbedUrl('#w1.abc')).toBe(url)
})
