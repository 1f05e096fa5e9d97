import { expect, test } from 'vitest'
import { formatPaperSectionTitle, paperSectionUrl } from './paper-sections.ts'

test.for([
  ['§5.2', 'Raft paper, §5.2: leader election', 'https://raft.github.io/raft.pdf#page=5'],
  [
    '§5.4.2',
    'Raft paper, §5.4.2: committing entries from previous terms',
    'https://raft.github.io/raft.pdf#page=8',
  ],
  ['Fig. 2', 'Raft paper, Fig. 2: the algorithm on one page', 'https://raft.github.io/raft.pdf#page=4'],
  [
    'Thesis §9.6',
    'Raft dissertation, §9.6: preventing disruptions when a server rejoins',
    'https://github.com/ongardie/dissertation/blob/master/stanford.pdf',
  ],
  [
    '2015 erratum',
    'Raft dissertation, 2015 erratum: a bug in single-server membership changes',
    'https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E',
  ],
  ['§9', 'Raft paper, §9', 'https://raft.github.io/raft.pdf'],
] as const)('%s has a title and a URL', ([rule, title, url]) => {
  expect([formatPaperSectionTitle(rule), paperSectionUrl(rule)]).toEqual([title, url])
})
