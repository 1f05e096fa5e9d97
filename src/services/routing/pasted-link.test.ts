import { expect, test } from 'vitest'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { NOT_A_LINK_MESSAGE, parsePastedLink } from './pasted-link.ts'

const COPIES = [
  '',
  'https://ann.github.io/whitewater/',
  'http://localhost:4173/?lang=zh-CN',
  'example.org/raft/embed.html?theme=dark',
  'file:///C:/My Files/whitewater.html',
]
const MESSAGES: readonly ((link: string) => string)[] = [
  (link) => ` ${link}\n`,
  (link) => `Homework #2 (${link}) 3 points`,
  (link) => `[#2](${link})`,
  (link) => `<${link}|this one>`,
  (link) => `**${link}**`,
  (link) => `__${link}__`,
  (link) => `\\_${link.replaceAll('_', '\\_')}\\_`,
  (link) => `请看“${link}”。`,
  (link) => `${link}，12月31日交`,
  (link) => `${link}（12月31日前）`,
  (link) => `${link}[1]`,
  (link) => `https://filter.example/?url=${encodeURIComponent(link)}&data=05`,
]
const scenario = await encodeUrlFragment('w', Uint8Array.of(255, 255, 255, 255))

test.for([
  scenario,
  `${scenario}~${scenario.slice(1)}`,
  '#/scenario/figure-8/3',
  '#/learn/two-leaders/partition',
  ...['learn/m', 'assignment/h', 'experiments/e', 'build/b'].map((start) => `#/${start}${scenario.slice(2)}`),
])('finds %s in a message, whichever copy it is from', (fragment) => {
  for (const copy of COPIES)
    for (const message of MESSAGES.map((write) => write(copy + fragment)))
      expect(parsePastedLink(message), message).toEqual({ ok: true, fragment })
})

test.for(['\n', '\r\n> ', ' '])('joins a long link that mail has broken with %j', async (lineBreak) => {
  const fragment = await encodeUrlFragment(
    'w',
    Uint8Array.from({ length: 200 }, (_, i) => i),
  )
  const wrap = (text: string) => text.replace(/.{72}/g, `$&${lineBreak}`)
  const link = wrap(`https://ann.github.io/whitewater/${fragment}`)
  for (const rest of ['', '.', `${lineBreak}See you on Monday`])
    expect(parsePastedLink(link + rest)).toEqual({ ok: true, fragment })
  expect(parsePastedLink(`${fragment.slice(0, 50)} See you`)).toEqual({
    ok: true,
    fragment: fragment.slice(0, 50),
  })
})

test.for([
  'https://ann.github.io/whitewater/',
  'https://ann.github.io/whitewater/#/',
  'https://example.org/#/inbox',
  'https://raft.github.io/#implementations',
  'www.example.org',
  'http://localhost:4173/#/speaker/abc',
  'javascript:alert(1)',
  ' data:text/html,<script>alert(1)</script>',
])('says that %s opens nothing', (text) => {
  expect(parsePastedLink(text)).toEqual({ ok: false, sentence: NOT_A_LINK_MESSAGE })
})

test.for(['', 'crash S1', 'JavaScript', 'data: lost', '#3', '§5.4.2'])(
  'does not take %j for a link',
  (text) => {
    expect(parsePastedLink(text)).toBeNull()
  },
)
