import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  changeSettingsIntervention,
  clientRequest,
  cutLink,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, type LessonSource, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

const CLOUDFLARE_POSTMORTEM: LessonSource = {
  kind: 'Postmortem',
  title: 'A Byzantine failure in the real world',
  publisher: 'Cloudflare',
  date: '2020-11-27',
  url: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
}

const LIVENESS_ANALYSIS: LessonSource = {
  kind: 'Analysis',
  title: 'Raft does not Guarantee Liveness in the face of Network Faults',
  publisher: 'Decentralized Thoughts',
  date: '2020-12-12',
  url: 'https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/',
}

/** Elects S3, and at 300 ms cuts the given links in both directions. */
const electS3AndCut = (...links: readonly (readonly [number, number])[]) => [
  scriptItemAtMs(1, expireElectionTimer(3)),
  ...links.flatMap(([a, b]) => [cutLink(a, b), cutLink(b, a)]).map((cut) => scriptItemAtMs(300, cut)),
]

/** Servers that reach only part of the cluster depose one leader after another (Thesis §9.6). */
export const partialConnectivityOutage = defineOutage({
  id: 'partial-connectivity',
  title: t('Partial connectivity'),
  description: t(
    'A faulty switch breaks some links, and no leader lasts long. PreVote stops the repeated elections.',
  ),
  thumbnail: 'f3 f3 L3 c4 c5 | 4 5',
  misconception: t('Raft stays available as long as a majority of the servers can reach each other.'),
  experiment: 'pre-vote',
  keywords: listSearchTerms(
    msg('liveness, partial partition, election storm, leader flapping, gray failure'),
  ),
  recap: [
    t(
      'A server that cannot hear from the leader keeps starting elections. Even if it cannot win, its higher term can spread through other servers and depose the leader.',
    ),
    t('Raft remains safe, but the cluster may never keep a leader for long.'),
    t('**PreVote** stops a server from incrementing its term unless a majority would vote for it.'),
  ],
  sources: [CLOUDFLARE_POSTMORTEM, LIVENESS_ANALYSIS],
  report: t(
    'In November 2020, a switch at Cloudflare **partially failed**, and an etcd cluster could not keep a stable leader. The switch recovered within minutes, but the database failover that followed degraded the API for over six hours.',
  ),
  simplifications: t(
    'Cloudflare’s report describes three nodes and one faulty link. In our simulator, such a cluster stabilizes once the node that can reach both others is elected. We use the five-server topology from a later analysis of the outage, and leave out the databases.',
  ),
  cluster: {
    seed: 1,
    servers: 5,
    settings: {},
    script: electS3AndCut([1, 4], [1, 5], [2, 5], [3, 4], [4, 5]),
  },
  before: [200, { leaders: [3] }],
  steps: [
    createLessonStep(
      301,
      t(
        'Five links fail. Now **S4 can reach only S2**, and **S5 can reach only S3**. S1, S2 and the leader S3 can still reach each other.',
      ),
      {
        targets: highlightServers(2, 3, 4, 5),
        question: multipleChoiceQuestion(
          t('S3 can still reach a majority. Can it be deposed anyway?'),
          [
            t('Yes'),
            t(
              'S4 will time out and start an election. It cannot win, but its higher term is enough to depose S3.',
            ),
            'right',
          ],
          [
            t('No'),
            t(
              'Reaching a majority lets S3 commit entries, but it is no protection against a higher term. S4 is about to start a new term.',
            ),
          ],
        ),
        claims: { leaders: [3], down: [] },
      },
    ),
    createLessonStep(
      504,
      t(
        'S4 gets no heartbeats and starts an election. S2 adopts S4’s term 2, and S2’s next reply carries that term to S3. **S3 steps down**, as any leader must on seeing a higher term. §5.1',
      ),
      {
        targets: highlightServers(2, 3, 4),
        question: multipleChoiceQuestion(
          t('Which servers can still collect a majority of the votes?'),
          [
            t('S4 and S5'),
            t('Each of them can reach only one other server, so it can get at most two of the five votes.'),
          ],
          [
            t('None of them'),
            t('S1, S2 and S3 can all reach each other, and three out of five is a majority.'),
          ],
          [
            t('S1, S2 and S3'),
            t(
              'Each of them can reach the other two. Electing a leader is easy here, but keeping one is not.',
            ),
            'right',
          ],
        ),
        claims: { leaders: [], terms: { 2: 2, 3: 2, 4: 2 } },
      },
    ),
    createLessonStep(
      1082,
      t(
        'S2 won the election for term 3, but its heartbeats could not reach S5. S5’s higher term has now reached S2 through S3, so **S2 steps down** too. No server is connected to both S4 and S5.',
      ),
      { targets: highlightServers(2, 3, 5), claims: { leaders: [], terms: { 2: 4, 3: 4, 5: 4 } } },
    ),
    createLessonStep(
      2560,
      t(
        'S2 is the leader again for now, but **the cluster has reached term 11** in about two seconds. No safety property is violated, yet no write can commit while there is no leader.',
      ),
      { shows: ['timeline'], claims: { leaders: [2], terms: { 2: 11 }, violations: [] } },
    ),
  ],
  remedy: {
    atMs: 290,
    act: changeSettingsIntervention({ preVote: true }),
    text: t(
      'Go back to just before the fault. With **PreVote**, a server increments its term only if a majority would vote for it, and any server that still hears from the leader rejects pre-vote requests. Thesis §9.6',
    ),
    question: t('What if PreVote is on?'),
    result: t(
      'With PreVote, S4 and S5 never increment their terms, and **S3 is still the leader of term 1**.',
    ),
    cost: t(
      'Every election takes an extra round trip, and without CheckQuorum, PreVote can keep a leader in place after it has lost its majority.',
    ),
    targets: highlightServers(3, 4, 5),
    claims: { leaders: [3], terms: { 1: 1, 2: 1, 3: 1, 4: 1, 5: 1 } },
  },
})

/** With PreVote but without CheckQuorum, a leader that reaches one follower blocks every election (Thesis §6.2). */
export const leaderWithoutQuorumOutage = defineOutage({
  id: 'leader-without-quorum',
  title: t('A leader that cannot be replaced'),
  description: t(
    'With PreVote alone, a leader that has lost its majority but still reaches some followers can block every election.',
  ),
  thumbnail: 'f1 f1 L1 f1 f1 | 3',
  misconception: t('PreVote is enough to keep Raft available under partial connectivity.'),
  keywords: listSearchTerms(msg('liveness, partial partition, leader stickiness, gray failure')),
  recap: [
    t(
      'With PreVote, a follower that still hears from the leader rejects every pre-vote request, even if that leader can no longer commit anything.',
    ),
    t('**CheckQuorum** makes such a leader step down, so the two extensions should be used together.'),
  ],
  sources: [LIVENESS_ANALYSIS, CLOUDFLARE_POSTMORTEM],
  report: t(
    'After Cloudflare’s outage, Heidi Howard and Ittai Abraham asked whether PreVote lets Raft tolerate partial connectivity. They found a failure that **PreVote itself introduces**. Their example is hypothetical, not something Cloudflare observed.',
  ),
  simplifications: t(
    'In their example, one server has crashed and the leader can reach only one follower. Here all five servers keep running, and every link fails except those to S1. PreVote is on, and CheckQuorum is off.',
  ),
  cluster: {
    seed: 1,
    servers: 5,
    settings: { noOp: true, preVote: true, ...LONG_CLIENT_TIMEOUTS },
    script: [
      ...electS3AndCut([2, 3], [2, 4], [2, 5], [3, 4], [3, 5], [4, 5]),
      scriptItemAtMs(1200, clientRequest(1, buildPutCommand('x', '1'))),
    ],
  },
  before: [200, { leaders: [3] }],
  steps: [
    createLessonStep(
      301,
      t(
        'Six links fail. Now the leader, S3, **can reach only S1**, and two servers are not a majority. S1 can reach every server, so it would make a good leader.',
      ),
      {
        targets: highlightServers(1, 3),
        question: multipleChoiceQuestion(
          t('Will S1 take over?'),
          [
            t('Yes'),
            t('S1 would first have to time out, and S3’s heartbeats keep resetting S1’s election timer.'),
          ],
          [t('No'), t('S1 never times out, because S3’s heartbeats still reach it.'), 'right'],
        ),
        claims: { leaders: [3], down: [] },
      },
    ),
    createLessonStep(
      572,
      t(
        'S2, S4 and S5 have timed out, but they can reach only S1, which **rejects their pre-vote requests**. Their terms stay at 1, so nothing makes S3 step down.',
      ),
      {
        targets: highlightServers(1, 2, 4, 5),
        question: multipleChoiceQuestion(
          t('What will happen to a write that reaches S3?'),
          [
            t('S3 rejects it'),
            t('S3 still considers itself the leader, so it accepts the command as usual.'),
          ],
          [
            t('It stays uncommitted'),
            t('S3 can replicate the write only to S1, and two out of five is not a majority.'),
            'right',
          ],
          [
            t('S1 relays it to the others'),
            t('Followers never forward entries. Only the leader sends AppendEntries.'),
          ],
        ),
        claims: { leaders: [3], terms: { 1: 1, 2: 1, 3: 1, 4: 1, 5: 1 } },
      },
    ),
    createLessonStep(
      1800,
      t(
        'C1 has sent a write. S3 and S1 store it, but two of five is not a majority, so **C1 is still waiting**. Every server is up and there is a leader, yet nothing can commit.',
      ),
      {
        targets: [...highlightServers(1, 3), ...highlightEntry(2, 1, 3)],
        shows: ['logs', 'clients'],
        claims: {
          leaders: [3],
          down: [],
          committed: 1,
          stored: { index: 2, term: 1, on: [1, 3] },
          replies: ['waiting'],
        },
      },
    ),
  ],
  remedy: {
    atMs: 290,
    act: changeSettingsIntervention({ checkQuorum: true }),
    text: t(
      'Go back to just before the fault. With **CheckQuorum**, a leader steps down if it has not heard from a majority within an election timeout. Thesis §6.2',
    ),
    question: t('What if CheckQuorum is on?'),
    result: t('With CheckQuorum, S3 steps down, **S1 is elected**, and the write commits.'),
    cost: t('A brief network delay can now depose a leader that would have recovered.'),
    targets: [...highlightServers(1), ...highlightEntry(3)],
    claims: { leaders: [1], committed: 3, replies: ['Done'] },
  },
})
