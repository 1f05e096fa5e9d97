import { expect, test } from 'vitest'
import { listMarkdownMessages, parseMarkdownSections } from './markdown.ts'

const DOCUMENT = `# Omitted

<!-- This section is not shown in the app. -->

Not a message.

## Shown

Read [the guide](guide.md) and
[the paper](https://raft.github.io).

* An item
  on two lines.

| Field | Meaning |
|---|---|
| \`a\`, \`b\` | Both. |

    some code
`

test('the messages are the prose of the sections that are shown', () => {
  expect(listMarkdownMessages(DOCUMENT)).toEqual([
    'Shown',
    'Read the guide and [the paper](https://raft.github.io).',
    'An item on two lines.',
    'Field',
    'Meaning',
    'Both.',
  ])
})

test('a block that the page cannot render fails the build', () => {
  expect(() => parseMarkdownSections('# Title\n\n> A quotation.')).toThrow('cannot render')
})
