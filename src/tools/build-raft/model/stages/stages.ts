import { millis, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { PaperSection } from '#core/raft/model/paper-section.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import type { HandlerName } from '../sandbox/handler-call.ts'
import { createServersWithLogs } from './initial-logs.ts'

/** One stage of Build Raft: its instructions, in which backticks mark code, and the scenario that runs the program. */
export interface BuildStage {
  readonly title: string
  readonly task: string
  /** The stage's part of Figure 2, by the handler that it belongs in. `null` stands for all of them. */
  readonly rules: readonly (readonly [handler: HandlerName | null, text: string])[]
  readonly section: PaperSection
  readonly scenario: Scenario
}

// These build the items of a scenario's script. Each takes a time in ms, and a server's ID where it needs one.
const at = (ms: number, act: Intervention): ScriptItem => ({ ...beforeEventsAt(millis(ms)), act })
const on = (ms: number, kind: 'Crash' | 'Restart' | 'TimeOut', id: number) =>
  at(ms, { kind, server: serverId(id) })
const put = (ms: number, id: number, key: string, value: string) =>
  at(ms, { kind: 'Command', server: serverId(id), command: { kind: 'Put', key, value } })

/** With this scenario's seed, S3 times out first. That is why the scripts below treat S3 as the leader. */
const THREE_SERVERS: Scenario = { ...FRESH_SCENARIO, servers: 3 }

/** The stages in order, so that stage 1 is at index 0. */
export const BUILD_RAFT_STAGES: readonly BuildStage[] = [
  {
    title: t('Ask for votes'),
    task: t('Every server runs your class. Have it start an election when its timer runs out.'),
    rules: [
      [
        'onElectionTimeout',
        t(
          'Raise `currentTerm` by one, change `role` to candidate, and set `votedFor` to your own `id`. Call `resetElectionTimer`. Call `sendRequestVote` for each of your `peers`, with your `term` and `candidateId`.',
        ),
      ],
    ],
    section: '§5.2',
    scenario: THREE_SERVERS,
  },
  {
    title: t('Vote and win'),
    task: t('Answer the requests and count the votes, so that a term gets at most one leader.'),
    rules: [
      [
        null,
        t(
          'If a request or a reply has a higher term, first adopt that term, clear `votedFor` and become a follower.',
        ),
      ],
      [
        'onRequestVote',
        t(
          'Refuse an older term, or if you have voted for someone else. Otherwise, record the vote and reset the timer.',
        ),
      ],
      [
        'onRequestVoteReply',
        t(
          'As a candidate, collect this term’s voters in a new field, starting with yourself. With a majority, become leader.',
        ),
      ],
    ],
    section: '§5.2',
    scenario: THREE_SERVERS,
  },
  {
    title: t('Stay in charge'),
    task: t(
      'Your leaders are soon deposed. Keep the followers from timing out for as long as the leader runs.',
    ),
    rules: [
      [
        'onHeartbeatTimeout',
        t('Send each peer AppendEntries with your `term` and `leaderId`. Also do so as soon as you win.'),
      ],
      [
        'onAppendEntries',
        t('Reject an older term. Otherwise, the sender leads: become its follower and reset the timer.'),
      ],
      [
        'onAppendEntriesReply',
        t('Adopt a higher term here too. Then ignore the reply unless you still lead.'),
      ],
    ],
    section: '§5.2',
    scenario: { ...THREE_SERVERS, script: [on(700, 'Crash', 3)] },
  },
  {
    title: t('Replicate commands'),
    task: t('Get each command into every log, and from there into every state machine.'),
    rules: [
      [
        'onRequestVoteReply',
        t('On winning, set each peer’s `nextIndex` to `log.length`, and its `matchIndex` to 0.'),
      ],
      ['onCommand', t('As leader, append an entry and return true. Otherwise, return false.')],
      [
        'onHeartbeatTimeout',
        t(
          'Send the `entries` from the peer’s `nextIndex` on, the index and term of the entry before them, and your `commitIndex`.',
        ),
      ],
      [
        'onAppendEntries',
        t(
          'Store the entries after `prevLogIndex`. Raise `commitIndex` to `leaderCommit`, but not past `prevLogIndex + entries.length`.',
        ),
      ],
      [
        'onAppendEntriesReply',
        t(
          'On success, raise `matchIndex` to the last index that the `request` covered, and `nextIndex` past it. Raise `commitIndex` to an index that a majority has reached, counting yourself.',
        ),
      ],
      [null, t('Call `apply(index, command)` for each newly committed entry.')],
    ],
    section: '§5.3',
    scenario: { ...THREE_SERVERS, script: [put(260, 3, 'x', '1'), put(500, 3, 'y', '2')] },
  },
  {
    title: t('Repair logs'),
    task: t('Crashes leave followers with missing or wrong entries. Make their logs match the leader’s.'),
    rules: [
      [
        'onAppendEntries',
        t(
          'Reject the request unless you have an entry at `prevLogIndex`, and it is from `prevLogTerm`. Where a new entry’s term differs from yours, erase yours and all after it. Append what you lack.',
        ),
      ],
      [
        'onAppendEntriesReply',
        t(
          'If you still lead, a rejection means that the logs differ at `request.prevLogIndex`. Lower the peer’s `nextIndex` to that index, and try again.',
        ),
      ],
    ],
    section: '§5.3',
    scenario: {
      ...THREE_SERVERS,
      initial: createServersWithLogs([[1], [1, 2, 2, 2], [1, 3, 3]]),
      script: [put(450, 3, 'x', '9')],
    },
  },
  {
    title: t('Keep what is committed'),
    task: t(
      'A leader overwrites whatever differs from its log. Make sure that this is never a committed entry.',
    ),
    rules: [
      ['onElectionTimeout', t('Describe your last entry in `lastLogIndex` and `lastLogTerm`.')],
      [
        'onRequestVote',
        t(
          'Refuse a candidate whose last entry is from an earlier term than yours, or from the same term but at a lower index.',
        ),
      ],
      [
        'onAppendEntriesReply',
        t('Count copies only for an entry from your own term. Committing it also commits those before it.'),
      ],
    ],
    section: '§5.4.2',
    scenario: {
      ...FRESH_SCENARIO,
      initial: createServersWithLogs([[1, 2], [1, 2], [1], [1], [1, 3]]),
      script: [
        on(10, 'Crash', 5),
        on(20, 'TimeOut', 1),
        on(260, 'Crash', 1),
        on(280, 'Restart', 5),
        on(290, 'TimeOut', 5),
        on(335, 'TimeOut', 5),
        put(500, 5, 'z', '9'),
      ],
    },
  },
  {
    title: t('Survive crashes'),
    task: t('A server restarts with only what it has saved. Make its votes and entries outlast a power cut.'),
    rules: [
      [
        null,
        t('After changing `currentTerm`, `votedFor` or `log`, call `persist` before the handler returns.'),
      ],
    ],
    section: 'Fig. 2',
    scenario: {
      ...THREE_SERVERS,
      script: [
        put(260, 3, 'x', '1'),
        ...[1, 2, 3].map((id) => on(450, 'Crash', id)),
        ...[1, 2, 3].map((id) => on(550, 'Restart', id)),
        put(950, 3, 'y', '2'),
      ],
    },
  },
  {
    title: t('Survive a bad network'),
    task: t(
      'There are no new rules, but 120 runs with random faults will test what your code takes for granted.',
    ),
    rules: [
      [
        null,
        t(
          'Any message can be lost, arrive twice or arrive after a newer one. A reply can belong to a request from an earlier term.',
        ),
      ],
    ],
    section: '§5.1',
    scenario: {
      ...FRESH_SCENARIO,
      // The probabilities are in parts per million, so each is 10%.
      settings: { ...FRESH_SCENARIO.settings, loss: 100_000, duplicate: 100_000 },
      script: [put(300, 3, 'x', '1'), put(550, 3, 'y', '2')],
    },
  },
]
