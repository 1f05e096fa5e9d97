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
