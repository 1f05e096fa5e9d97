import { msg, t } from '#core/i18n/translate.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  forceSurvivors,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

const cluster = { seed: 1, servers: 5, settings: { noOp: true, reads: 'readIndex' } } as const
const setUp = [
  scriptItemAtMs(0, { kind: 'SetSites', ...SITE_PRESETS.twoDataCenters.layout }),
  scriptItemAtMs(1, expireElectionTimer(1)),
]
const writeAndLoseEast = [
  scriptItemAtMs(250, clientRequest(1, buildPutCommand('x', '1'))),
  scriptItemAtMs(400, { kind: 'CrashSite', site: 'East' }),
]
const FORCE_AT_MS = 1000
const FORCE_WEST = forceSurvivors(4, 5)

/** The site with the majority is lost. Forcing a configuration restores service, but can lose committed writes. */
export const dataCenterLostOutage = defineOutage({
  id: 'data-center-lost',
  title: t('One of two data centers is lost'),
  description: t(
    'A majority of the servers is permanently lost. Forcing a new configuration can lose committed writes.',
  ),
  thumbnail: 'x x x c4 f4',
  misconception: t('A cluster that spans two data centers survives the loss of either.'),
  keywords: listSearchTerms(
    msg('disaster recovery, multi-region, availability zone, unsafe recovery, force new cluster'),
  ),
  recap: [
    t(
      'With two sites, at most one has a majority, so surviving the loss of any one site requires at least three sites.',
    ),
    t('Without a majority, Raft can neither elect a leader nor change its configuration.'),
    t('A **forced configuration** restores service, but can lose committed writes.'),
  ],
  sources: [
    {
      kind: 'Design document',
      title: 'Inconsistent Recovery from Permanent Loss of Quorum',
      publisher: 'CockroachDB',
      date: '2021-09-23',
      url: 'https://github.com/cockroachdb/cockroach/blob/040bdba101a99815aa9311b09706ddebc4ebae5b/docs/RFCS/20211103_loss_of_quorum_recovery.md',
    },
  ],
  report: t(
    'CockroachDB’s engineers wrote in 2021 that their internal tools for **recovering from a permanent loss of quorum** were in fairly regular use. The tools rewrite the membership by force, and do not guarantee consistent data.',
  ),
  simplifications: t(
    'The source describes a procedure, not a specific incident, so the two data centers are our own example. CockroachDB’s tool stops the cluster and keeps one surviving member of each Raft group. We have only one group and keep both of its surviving members.',
  ),
  cluster: {
    ...cluster,
    script: [...setUp, ...writeAndLoseEast, scriptItemAtMs(1100, clientRequest(4, buildGetCommand('x')))],
  },
  before: [200, { leaders: [1] }],
  steps: [
    createLessonStep(390, t('Three servers are in **East** and two are in **West**. All five store x←1.'), {
      targets: highlightEntry(2),
      shows: ['logs'],
      question: multipleChoiceQuestion(
        t('Which site can the cluster afford to lose?'),
        [
          t('Either one'),
          t('No matter how the servers are split between two sites, at most one site has a majority.'),
        ],
        [
          t('Only East'),
          t('That would leave the two servers in West, and two out of five is not a majority.'),
        ],
        [
          t('Only West'),
          t(
            'East has three of the five servers. Surviving the loss of any one site requires at least three sites.',
          ),
          'right',
        ],
      ),
      claims: { stored: { index: 2, term: 1, on: [1, 2, 3, 4, 5] }, replies: ['Done'] },
    }),
    createLessonStep(
      1600,
      t(
        'East goes down for good. S4 and S5 have all the data, but **two servers out of five cannot elect a leader**, so C1’s read waits. They cannot remove the failed servers either, because a membership change also needs a majority.',
      ),
      {
        targets: highlightServers(4, 5),
        shows: ['logs', 'clients'],
        question: multipleChoiceQuestion(
          t('Can S4 and S5 be sure that they have every committed entry?'),
          [
            t('Yes'),
            t(
              'They happen to have every committed entry in this run, but they cannot know that. East could have committed more entries without them.',
            ),
          ],
          [
            t('No'),
            t(
              'East’s three servers were a majority on their own, so they could have committed entries that never reached West.',
            ),
            'right',
          ],
        ),
        claims: { leaders: [], winners: [], down: [1, 2, 3], replies: ['Done', 'waiting'] },
      },
    ),
  ],
  remedy: {
    atMs: FORCE_AT_MS,
    act: FORCE_WEST,
    text: t(
      'Raft cannot recover once a majority is gone for good. As a last resort, an operator can **force a new configuration** on the surviving servers, without the consent of the old majority.',
    ),
    question: t('What if S4 and S5 form a cluster on their own?'),
    result: t('As a cluster of two, S4 and S5 elect a leader, and **C1 reads the value 1**.'),
    cost: t(
      'Raft’s guarantees no longer hold. East’s servers must never restart, or there could be two clusters.',
    ),
    targets: highlightServers(4, 5),
    claims: { leaders: [4], voters: { 4: [4, 5], 5: [4, 5] }, replies: ['Done', '1'] },
  },
  epilogue: createLessonScene(
    {
      ...cluster,
      script: [
        ...setUp,
        scriptItemAtMs(240, { kind: 'DisconnectSite', site: 'East' }),
        ...writeAndLoseEast,
        scriptItemAtMs(FORCE_AT_MS, FORCE_WEST),
      ],
    },
    createLessonStep(
      FORCE_AT_MS,
      t(
        'That outcome was not guaranteed. In this run, the link between the sites failed first, and East committed x←1 on its own. The forced configuration takes that entry’s place at index 2, so **an acknowledged write is lost**.',
      ),
      {
        targets: [...highlightServers(4), ...highlightEntry(2)],
        shows: ['logs', 'clients'],
        claims: {
          replies: ['Done'],
          stored: { index: 2, term: 1, on: [1, 2, 3] },
          voters: { 4: [4, 5] },
          lastIndexes: { 4: 2 },
        },
      },
    ),
  ),
})
