// Says what a deck shows about Raft, for its title slide. It reads only the slides, so it promises nothing that the
// teacher has left out.

import { findCategory, isFaultTopic } from '#analysis/story/topics.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { t } from '#core/i18n/translate.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { RunSlide } from './rest-slides.ts'

type Test = (deck: readonly RunSlide[]) => boolean

const shows =
  (matches: (fact: Fact) => boolean): Test =>
  (deck) =>
    deck.some(({ facts }) => facts.some(matches))

const has = (...kinds: FactKind[]): Test => shows(({ kind }) => kinds.includes(kind))

const says =
  (...ids: Claim['id'][]): Test =>
  (deck) =>
    deck.some(({ claims }) => claims.some(({ id }) => ids.includes(id)))

/** Passes if the slides after the first one that passes `first` pass `then`. */
const after =
  (first: Test, then: Test): Test =>
  (deck) => {
    const index = deck.findIndex((slide) => first([slide]))
    return index >= 0 && then(deck.slice(index + 1))
  }

/** Chance splits a vote in many runs. That is the point only if the user has done nothing more. */
const afterLastingSplit = (then: Test): Test =>
  after(has('VoteSplit'), (rest) => then(rest) && !has('Committed', 'ServerRestarted', 'Healed')(rest))

const crashesLeader = shows((fact) => fact.kind === 'ServerCrashed' && fact.wasLeader === true)

const hasFault = shows((fact) => isFaultTopic(findCategory([{ fact }])?.topic ?? 'stage'))

const RETRY_POINT = t('A retry can commit a write twice')

/** The first point that fits wins, so one that usually comes along with another is further down. */
export const POINTS: readonly (readonly [title: string, fits: Test])[] = [
  [RETRY_POINT, has('CommandDuplicated')],
  [
    t('An uncommitted write can be lost'),
    shows((fact) => fact.kind === 'CommandLost' && !fact.hasOtherAttempt),
  ],
  [t('A follower’s conflicting entries give way to the leader’s'), has('EntriesErased')],
  [t('A snapshot brings a lagging server up to date'), has('SnapshotInstalled')],
  [t('Membership changes go through the log'), has('ConfigurationAppended')],
  [t('A leader can hand over to a follower'), after(has('TransferStarted'), has('BecameLeader'))],
  [t('A leader cannot commit without a majority'), says('writeIsStuck', 'appendsWithoutMajority')],
  [t('A rejoining server can depose a healthy leader'), says('healthyLeaderStepsDown')],
  [t('A write can be committed although its client gets no reply'), says('committedWithoutReply')],
  [t('A new leader commits earlier entries only along with its own'), says('cannotCommitYet')],
  [
    t('Without a majority, the cluster waits'),
    says('tooFewUp', 'noLeaderAndNoMajority', 'noLeaderPossible', 'noMajorityUp'),
  ],
  [t('A leader may not know that it has been replaced'), says('rivalStillLeads')],
  [
    t('Servers do not vote for a candidate whose log is behind'),
    shows((fact) => fact.kind === 'VoteRefused' && fact.why.kind === 'LogBehind'),
  ],
  [t('Lost messages can slow Raft down, but cannot undo a commit'), says('networkLoses', 'linksLose')],
  [t('Random timeouts resolve a split vote'), afterLastingSplit(says('randomTimeoutsEndedSplit'))],
  [t('A split vote costs a term, and elects nobody'), afterLastingSplit(() => true)],
  [
    t('A higher term makes a leader step down'),
    shows((fact) => fact.kind === 'TermAdopted' && fact.role === 'leader'),
  ],
  [
    t('Committed writes outlive their leader'),
    after(has('Committed'), after(crashesLeader, has('BecameLeader'))),
  ],
  [t('When the leader crashes, the others elect a new one'), after(crashesLeader, has('BecameLeader'))],
  [
    t('A server that has missed entries catches up'),
    shows((fact) => fact.kind === 'EntriesAppended' && fact.catchUp === 'complete'),
  ],
  [
    t('A majority is enough to commit a write'),
    (deck) => has('Committed')(deck) && !has('ReadAnswered')(deck),
  ],
  [t('The votes of a majority make a leader'), (deck) => has('BecameLeader')(deck) && !hasFault(deck)],
]

/** Returns the point of a deck as a title in the active language, or `undefined` if it has none of the usual ones. */
export function findPoint(deck: readonly RunSlide[]): string | undefined {
  const violations = deck.filter(({ showsViolation }) => showsViolation)
  // Without sessions, a duplicate is reported as a violation, although every server has followed the rules.
  if (has('CommandDuplicated')(violations)) return RETRY_POINT
  if (violations.length > 0) return t('Raft is safe only while its rules and assumptions hold')
  // The other points are true of correct Raft.
  return deck.some(({ answer }) => answer?.caveat) ? undefined : POINTS.find(([, fits]) => fits(deck))?.[0]
}
