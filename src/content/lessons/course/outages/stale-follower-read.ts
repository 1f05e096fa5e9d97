import { msg, t } from '#core/i18n/translate.ts'
import {
  buildGetCommand,
  buildPutCommand,
  changeSettingsIntervention,
  clientRequest,
  crashServer,
  expireElectionTimer,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

/** A restarted follower answers a read from a state machine that it has not rebuilt yet (Thesis §6.4). */
export const staleFollowerReadOutage = defineOutage({
  id: 'stale-follower-read',
  title: t('A stale follower read'),
  description: t('A restarted follower reports that a committed key does not exist.'),
  thumbnail: 'L1 f1 f1 | 3',
  misconception: t('A read from a follower is at most slightly out of date.'),
  keywords: listSearchTerms(msg('read replica, eventual consistency, linearizability, empty response')),
  recap: [
    t(
      'A restarted follower still has its log, but cannot apply any entries until a leader tells it which ones are committed.',
    ),
    t('If a follower serves reads on its own, there is no limit to how stale the results can be.'),
    t(
      'With **ReadIndex**, a follower first gets the commit index from the leader and applies its log up to that index.',
    ),
  ],
  sources: [
    {
      kind: 'Bug report',
      title:
        'Flapping consul servers emit empty data for keyprefix watches leading to KV data loss when used with consul-replicate',
      publisher: 'Consul',
      date: '2018-03-21',
      url: 'https://github.com/hashicorp/consul/issues/3975',
    },
    {
      kind: 'Pull request',
      title: 'Avoid returning empty data on startup of a non-leader server',
      publisher: 'Consul',
      date: '2018-08-21',
      url: 'https://github.com/hashicorp/consul/pull/4554',
    },
  ],
  report: t(
    'In 2018, an operator was copying Consul keys to other data centers, with stale reads allowed. A restarting server returned **an empty result instead of an error**, so the copying tool deleted the keys at every destination.',
  ),
  simplifications: t(
    'We follow the steps that the operator later used to reproduce the failure: cut off a follower, restart it and read from it. One key stands in for about 150,000 keys, and we leave out the copying tool and the other data centers.',
  ),
  cluster: {
    seed: 1,
    servers: 3,
    settings: { noOp: true, reads: 'readIndex', followerReads: 'stale' },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(300, isolateServer(3)),
      scriptItemAtMs(310, crashServer(3)),
      scriptItemAtMs(400, restartServer(3)),
      scriptItemAtMs(450, clientRequest(3, buildGetCommand('x'))),
    ],
  },
  before: [90, { leaders: [1] }],
  steps: [
    createLessonStep(
      290,
      t(
        'Every server has applied x←1. To take load off the leader, **followers serve reads** from their own state machines.',
      ),
      {
        targets: highlightEntry(2),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Is a follower’s state machine always as current as the leader’s?'),
          [
            t('Yes'),
            t(
              'The state machines match right now, but a follower learns that an entry is committed only from a later AppendEntries.',
            ),
          ],
          [
            t('No'),
            t(
              'A follower applies an entry only after the leader says that it is committed, and that message can be late or lost.',
            ),
            'right',
          ],
        ),
        claims: { data: [1, 2, 3].map((id) => [id, 'x', '1']), replies: ['Done'] },
      },
    ),
    createLessonStep(401, t('**S3 is cut off and restarts.** Its log, with x←1, survives on disk.'), {
      targets: [...highlightServers(3), ...highlightEntry(2, 3)],
      shows: ['logs'],
      question: multipleChoiceQuestion(
        t('C1 asks S3 for x. What does it get?'),
        [
          t('The value 1'),
          t('S3 stores the entry, but cannot apply it until it learns that the entry is committed.'),
        ],
        [t('“No such key”'), t('commitIndex is 0 after a restart, so S3’s state machine is empty.'), 'right'],
        [
          t('A redirect to S1'),
          t('Followers serve reads themselves here, and S3 has not heard from a leader since it restarted.'),
        ],
      ),
      claims: { down: [], stored: { index: 2, term: 1, on: [1, 2, 3] }, data: [[3, 'x', null]] },
    }),
    createLessonStep(
      720,
      t(
        'No leader has told S3 which entries are committed, so S3 has applied nothing. It told C1 that **x does not exist**. The logs are intact, but the read is not linearizable, and there is no limit to how stale such a read can be.',
      ),
      {
        targets: [...highlightServers(3), ...highlightEntry(2, 3)],
        shows: ['logs', 'clients'],
        claims: { replies: ['Done', null], data: [[3, 'x', null]], violations: ['Linearizability'] },
      },
    ),
  ],
  remedy: {
    atMs: 440,
    act: changeSettingsIntervention({ followerReads: 'readIndex' }),
    text: t(
      'Consul’s fix was to refuse stale reads until a server has heard from a leader. **ReadIndex** goes further: before each read, a follower gets the commit index from the leader and applies its log up to that index. Thesis §6.4',
    ),
    question: t('What if followers use ReadIndex?'),
    result: t('With ReadIndex, S3 rejects the read. C1 retries at the leader and **reads the value 1**.'),
    cost: t(
      'Each read waits for the leader to confirm its leadership with a majority, and a follower that is cut off serves no reads.',
    ),
    targets: highlightServers(1, 3),
    claims: { replies: ['Done', '1'], violations: [] },
  },
})
