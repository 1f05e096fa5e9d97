import type { FactSamples } from './samples.ts'

const figure3 = { server: 3, rule: 'Fig. 3' } as const

export const BROKEN_RULE_FACT_SAMPLES = {
  RuleBroken: [{ server: 2, rule: '§5.2', broken: 'voteTwice' }],
  Impossible: [
    { ...figure3, what: { kind: 'TwoLeaders', term: 4, other: 2 } },
    { ...figure3, what: { kind: 'LeaderOverwrites', term: 4, index: 5 } },
    { ...figure3, what: { kind: 'CommitMovesBack', from: 7, to: 5 } },
    { ...figure3, what: { kind: 'VouchesForMore', follower: 2, vouched: 7, lastIndex: 5 } },
    { ...figure3, what: { kind: 'ErasesCommitted', index: 5, commitIndex: 7, leader: 2 } },
    { ...figure3, what: { kind: 'Contradiction', assumed: 'the log has an entry 9' } },
  ],
} satisfies Partial<FactSamples>
