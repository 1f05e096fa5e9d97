import MiniSearch from 'minisearch'
import { expect, test } from 'vitest'
import { TermIndex } from './term-index.ts'

const DOCUMENTS = [
  { heading: 'vote', text: 'vote split vote term 5.4.2' },
  { heading: 'log term', text: 'log entry 5.4' },
  { heading: 'snapshot', text: 'log log log compact' },
  { heading: 'client', text: 'retry' },
]
const OPTIONS = { boost: { heading: 2 }, prefix: (term: string) => term === '5.4' }
const split = (text: string) => text.split(' ')

test.each(['vote', 'log term', '5.4 retry', 'paxos'])(
  'ranks “%s” as a whole MiniSearch index does',
  (query) => {
    const whole = new MiniSearch({ fields: ['heading', 'text'], tokenize: split })
    whole.addAll(DOCUMENTS.map((document, id) => ({ id, ...document })))
    const index = new TermIndex(
      DOCUMENTS.map(({ heading, text }) => ({ heading: [split(heading)], text: [split(text)] })),
    )
    expect(index.search(split(query), OPTIONS)).toEqual(
      whole.search(query, OPTIONS).map((hit) => ({ ...hit, score: expect.closeTo(hit.score, 10) })),
    )
  },
)
