import { expect, test } from 'vitest'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { UNSAFE_RAFT_VARIANTS } from '#core/scenario/settings/unsafe-variants.ts'
import { listBugSections } from './bug-sections.ts'

const search = (query: string) =>
  listBugSections(query).flatMap(({ variants }) => variants.map(({ id }) => id))

test('every bug is listed exactly once', () => {
  expect(search('').toSorted()).toEqual(UNSAFE_RAFT_VARIANTS.map(({ id }) => id).toSorted())
})

test('a bug is found by its label, its requirement and its command-line name', () => {
  for (const { id, label, requirement } of UNSAFE_RAFT_VARIANTS)
    for (const query of [id, label, requirement]) expect(search(query)).toContain(id)
})

test('words match in any order and case, and sections without a match are left out', () => {
  expect(listBugSections(' vote-TWICE  requestvote')).toMatchObject([
    { title: 'RequestVote', variants: [{ id: 'vote-twice' }] },
  ])
  expect(listBugSections('paxos')).toEqual([])
})

test('a bug is found by its description and by the text of its rules', () => {
  for (const { id, about, rules } of UNSAFE_RAFT_VARIANTS)
    for (const query of [about, ...rules.map((rule) => RULE_TEXT[rule].text)])
      expect(search(query)).toContain(id)
})

test('hyphens make no difference', () => {
  expect(search('pre-vote')).toContain('clear-vote-on-step-down')
  expect(search('pre-vote')).toEqual(search('PreVote'))
  expect(search('commit-index')).toEqual(search('commitIndex'))
})

test('"longest log" finds the comparison of logs', () => {
  expect(search('longest log')).toEqual(['compare-length-only'])
})
