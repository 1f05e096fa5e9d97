// A caption relies on the beats before it, but a deck leaves many of them out. These sentences say what they would have
// shown. Only slides have them, so their oracles are in `run-slides.isolated.test.ts`.

import { max } from 'd3-array'
import { listLeaders, runningLeaders } from '#analysis/queries/cluster.ts'
import type { Claim, ClaimValues } from '#content/narration/facts/claim.ts'
import { msg } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { explainByRandomTimeouts } from '#narrator/beats/timeouts.ts'
import type { CaptionSubject } from '#narrator/subject/caption-subject.ts'

export const CONTEXT_MESSAGES = {
  nobodyWon: msg('Nobody won {count, plural, one {term {term}} other {terms {oldTerm} to {term}}}.'),
  pausedRival: msg('{server} is paused, and does not know that it has been replaced.'),
  termIsAhead: msg(
    'Each election raises the term, so {servers} {count, plural, one {has} other {have}} reached term {term}, while {leader} still leads term {oldTerm}.',
  ),
}

const say = (name: keyof typeof CONTEXT_MESSAGES, values: ClaimValues): Claim => ({
  id: null,
  message: CONTEXT_MESSAGES[name],
  values,
})

/** Lists the sentences that a slide adds to the caption about a subject. */
export function listContext({ record, stage, phase }: CaptionSubject, moment: PlaybackMoment): Claim[] {
  if (phase === 'stuck' || !('fact' in record)) return []
  const { fact } = record
  if (fact.kind === 'Healed') return describeHigherTerm(moment.frame)
  if (fact.kind !== 'BecameLeader' || stage !== 'outcome') return []
  const tieBreak = explainByRandomTimeouts([record], moment)
  const paused = listLeaders(moment.frame.servers).filter(
    ({ state, currentTerm }) => state === 'paused' && currentTerm < fact.term,
  )
  return [
    ...describeSkippedTerms(fact.term, moment),
    ...(tieBreak === null ? [] : [tieBreak]),
    ...paused.map(({ id }) => say('pausedRival', { server: id })),
  ]
}

/** Names the terms between the previous leader's and a new one's. */
function describeSkippedTerms(won: number, { facts }: PlaybackMoment): Claim[] {
  const previous = max(facts, ({ fact }) =>
    fact.kind === 'BecameLeader' && fact.term < won ? fact.term : null,
  )
  if (previous === undefined || previous === won - 1) return []
  return [say('nobodyWon', { oldTerm: previous + 1, term: won - 1, count: won - previous - 1 })]
}

/** Names the servers with the highest term, if that is above the only leader's. */
function describeHigherTerm({ servers: all }: Frame): Claim[] {
  const [leader, rival] = runningLeaders(all)
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm))
  if (leader === undefined || rival !== undefined || leader.currentTerm === term) return []
  const servers = all.flatMap(({ id, currentTerm }) => (currentTerm === term ? id : []))
  const values = { servers, count: servers.length, term, leader: leader.id, oldTerm: leader.currentTerm }
  return [say('termIsAhead', values)]
}
