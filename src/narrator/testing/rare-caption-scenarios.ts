import { cross } from 'd3-array'
import { MAX_MESSAGE_COPIES, millis } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { EDIT_RUNS, setTimer } from '#core/simulation/testing/edit-runs.ts'
import { RARE_RUNS } from '#core/simulation/testing/rare-runs.ts'
import {
  type Act,
  change,
  crash,
  cut,
  delay,
  disk,
  drop,
  duplicate,
  ELECT_S1,
  get,
  heartbeat,
  hold,
  loseTail,
  pause,
  promote,
  put,
  replay,
  restart,
  restore,
  resume,
  retry,
  shortRun,
  slowLink,
  timeOut,
  transfer,
} from '#core/simulation/testing/short-scripts.ts'

const putOnce = (value: string): Act => ({
  kind: 'Command',
  server: 1,
  command: { kind: 'Put', key: 'y', value },
  once: true,
})

const setLinks = (set: typeof cut, servers: number[], peers: number[]): Act[] =>
  cross(servers, peers).flatMap(([a, b]) => [set(a, b), set(b, a)])

const ELECTIONS = {
  'heartbeats reset edited timers': shortRun({}, ELECT_S1, [
    25,
    ...[2, 3].map((server): Act => ({ kind: 'SetTimer', server, remaining: millis(45) })),
  ]),
  'held messages arrive': shortRun(
    {},
    ELECT_S1,
    [22, delay(1, 2, 2, 130), delay(1, 3, 2, 200), put()],
    [170, timeOut(2)],
  ),
  'a message and its copy stay held': shortRun(
    {},
    ELECT_S1,
    [50, put()],
    [65, hold(1, 2, 3), duplicate(1, 2, 3)],
  ),
  'requests find a crashed leader': shortRun({}, ELECT_S1, [40, putOnce('1'), putOnce('2'), crash(1)]),
  'the network loses a request': shortRun({ settings: { loss: 1_000_000 } }, [1, putOnce('1')]),
  'two candidates give way to a third': shortRun({ servers: 5 }, ELECT_S1, [5, timeOut(2), timeOut(3)]),
  'a minority counts as a quorum': shortRun(
    { logs: ['1', '', ''], settings: { countMinority: true, preVote: true, reads: 'readIndex' } },
    ELECT_S1,
    [2, put()],
    [3, put()],
    [4, get()],
  ),
  'a minority of pre-votes is enough': shortRun(
    { servers: 5, settings: { countMinority: true, preVote: true } },
    ELECT_S1,
  ),
  'a second vote': shortRun({ settings: { voteTwice: true } }, [1, timeOut(1), timeOut(2)]),
  'a second vote for a shorter log': shortRun(
    { logs: ['11', '1', '11'], settings: { voteTwice: true, voteWithoutComparing: true } },
    [1, timeOut(1), timeOut(2)],
  ),
  'a winner that did not vote for itself': shortRun({ settings: { skipOwnVote: true } }, ELECT_S1),
  'a vote for a shorter log': shortRun(
    { logs: ['1', '11', '11'], settings: { voteWithoutComparing: true, preVote: true } },
    ELECT_S1,
  ),
  'a newer log is refused for being shorter': shortRun(
    { logs: ['2', '11', '11'], settings: { compareLengthOnly: true } },
    ELECT_S1,
  ),
  'a forgetful voter': shortRun(
    { logs: ['1', '11', '1'], settings: { forgetVote: true, voteWithoutComparing: true } },
    ELECT_S1,
  ),
  'a stale candidate': shortRun({ logs: ['1', '3', '3'] }, ELECT_S1),
  'a stale pre-candidate': shortRun({ logs: ['1', '3', '3'], settings: { preVote: true } }, ELECT_S1),
  'a duplicated vote': shortRun(
    { servers: 4 },
    [1, crash(3), crash(4), timeOut(1)],
    [12, duplicate(2, 1, 1)],
  ),
  'vote requests wait for the disk': shortRun({}, [1, disk(1, 50), timeOut(1)], [5, retry(1, 2)]),
  'replies wait for the disk': shortRun(
    { logs: ['12', '11', ''], settings: { diskLatency: millis(30) } },
    [1, disk(1, 0), timeOut(1)],
    [5, duplicate(1, 2, 1), timeOut(3)],
    [100, put()],
  ),
  'a voter that has just restarted may owe a lease': shortRun(
    { servers: 2, settings: { reads: 'lease', preVote: true } },
    [1, timeOut(1), crash(2)],
    [310, restart(2)],
  ),
  'a leader hears only one follower': shortRun({ servers: 4, settings: { checkQuorum: true } }, ELECT_S1, [
    50,
    crash(3),
    crash(4),
  ]),
  'a candidate and a leader forget their term': shortRun(
    { settings: { forgetTerm: true, ignoreTermsInReplies: true } },
    ELECT_S1,
    [5, crash(1), restart(1)],
    [30, timeOut(2)],
    [55, crash(2), restart(2)],
  ),
  'a readIndex without confirmation': shortRun(
    { settings: { reuseHeartbeatRound: true, noOp: true, followerReads: 'readIndex' } },
    ELECT_S1,
    [50, get(2)],
  ),
  'a leader ignores a higher term': shortRun(
    { settings: { ignoreTermsInReplies: true, noOp: true, reads: 'readIndex' } },
    ELECT_S1,
    [45, cut(2, 1), cut(2, 3), timeOut(2)],
    [55, restore(2, 1), get()],
  ),
}

const REPLICATION = {
  'a command while half of the cluster is down': shortRun({ servers: 2 }, ELECT_S1, [60, crash(2), put()]),
  'a snapshot write holds some heartbeats': shortRun(
    { settings: { snapshotAt: 1, retainedEntries: 5 } },
    ELECT_S1,
    [40, disk(1, 80), crash(3), put()],
    [160, heartbeat(1)],
    [300, retry(1, 3)],
  ),
  'an old request truncates the log': shortRun(
    { settings: { truncateAlways: true } },
    ELECT_S1,
    [40, put()],
    [51, ...replay(1, 2, 3, 20)],
    [55, put()],
  ),
  'an acknowledged entry is lost': shortRun(
    { settings: { pipeline: 2 } },
    ELECT_S1,
    [40, crash(3), put()],
    [65, loseTail(2)],
    [80, put(), put()],
  ),
  'an acknowledged old entry is lost': shortRun(
    { logs: ['1', '', ''] },
    [1, crash(3), timeOut(1)],
    [55, loseTail(2)],
  ),
  'a leader counts an entry that a follower is still writing': shortRun(
    { servers: 2, settings: { matchOwnLastIndex: true } },
    ELECT_S1,
    [40, put()],
    [42, put()],
    [61, disk(2, 50)],
  ),
  'a rejection arrives late': shortRun({ logs: ['11', '', '11'], settings: { backUp: 'one' } }, ELECT_S1, [
    32,
    ...replay(2, 1, 2, 100),
  ]),
  'old entries are committed by counting': shortRun(
    { logs: ['1', '1', '1'], settings: { commitOldTerms: true } },
    ELECT_S1,
  ),
  'a pipeline stalls and is turned off': shortRun(
    { settings: { pipeline: 2 } },
    ELECT_S1,
    [50, crash(3), put()],
    [300, { kind: 'Change', settings: { pipeline: 0 } }],
  ),
  'snapshots fall behind on a bad network': shortRun(
    { settings: { snapshotAt: 2, snapshotChunk: 15, clientRate: 50, duplicate: 300_000 } },
    ELECT_S1,
    [30, crash(3)],
    [250, restart(3)],
    [305, crash(3), restart(3)],
    [500, timeOut(3)],
  ),
  'a follower returns to an older snapshot': shortRun(
    { settings: { snapshotAt: 1 } },
    ELECT_S1,
    [50, crash(3), put()],
    [200, put()],
    [300, restart(3)],
  ),
  'a snapshot covers only part of a log': shortRun(
    { settings: { snapshotAt: 1 } },
    ELECT_S1,
    [42, cut(3, 1)],
    [45, put()],
    [50, put()],
    [72, cut(2, 1)],
  ),
  'a snapshot replaces a conflicting log': shortRun(
    { logs: ['2', '2', '111'], settings: { snapshotAt: 2 } },
    [1, crash(3), timeOut(1)],
    [50, put()],
    [150, restart(3)],
  ),
  'a snapshot reaches a later term': shortRun(
    { settings: { snapshotAt: 1, noOp: true, ignoreTermsInReplies: true } },
    [1, cut(1, 3), cut(3, 1), cut(3, 2), timeOut(1), timeOut(3), timeOut(3)],
    [60, restore(1, 3), restore(3, 1)],
  ),
}

const CLIENTS = {
  'commands are given up and lost together': shortRun(
    { settings: { noOp: true, clientPatience: millis(50) } },
    ELECT_S1,
    [50, { kind: 'Partition', groups: [[1], [2], [3]] }, putOnce('1'), putOnce('2'), putOnce('2')],
    [70, restore(2, 3), restore(3, 2), timeOut(2)],
    [130, { kind: 'Heal' }],
  ),
  'a request arrives twice': shortRun({}, ELECT_S1, [30, put(), duplicate(11, 1, 1)]),
  'a write to a deposed leader is lost': shortRun(
    {},
    ELECT_S1,
    [
      40,
      { kind: 'Isolate', server: 1 },
      { kind: 'Command', server: 1, command: { kind: 'Put', key: 'y', value: '2' }, once: true },
      timeOut(2),
    ],
    [70, put(2)],
    [120, { kind: 'Heal' }, heartbeat(2)],
    [150, heartbeat(2)],
  ),
  'a write reaches a deposed leader just after the network heals': shortRun(
    {},
    ELECT_S1,
    [40, { kind: 'Isolate', server: 1 }, timeOut(2)],
    [80, put(1)],
    [81, { kind: 'Heal' }],
  ),
  'two clients share one session slot': shortRun(
    { settings: { sessions: true, mostSessions: 1, clientRate: 10 } },
    ELECT_S1,
    [30, put()],
    [200, put()],
  ),
  'clients look for a crashed leader': shortRun(
    {
      settings: {
        clientTimeout: millis(25),
        clientPatience: millis(200),
        clientRate: 100,
        electionTimeoutMin: millis(900),
        electionTimeoutMax: millis(999),
      },
    },
    ELECT_S1,
    [35, crash(1), put(2)],
  ),
  'a lease begins and ends': shortRun(
    { settings: { reads: 'lease', followerReads: 'readIndex', noOp: true } },
    [150, timeOut(1)],
    [161, get()],
    [230, get(2)],
    [300, cut(2, 1), cut(3, 1)],
    [430, get()],
  ),
  'a follower that is behind serves a read': shortRun(
    {
      logs: ['111111', '111111', ''],
      settings: { followerReads: 'readIndex', noOp: true, maxEntries: 1, duplicate: 200_000 },
    },
    ELECT_S1,
    [40, get(3), get(2), get(3)],
  ),
  'ReadIndex requests arrive too late': shortRun(
    { settings: { followerReads: 'readIndex', noOp: true } },
    ELECT_S1,
    [50, slowLink(2, 1, 60), get(2), get(3)],
    [65, crash(1), restart(1)],
    [75, timeOut(1)],
  ),
  'a read returns an older value than an earlier read': shortRun(
    { settings: { followerReads: 'stale' } },
    ELECT_S1,
    [30, cut(1, 3), put()],
    [61, { kind: 'Drop', message: { from: 1, to: 11, n: 1, copy: 0 } }],
    [110, get(2)],
    [140, get(3)],
  ),
  'several messages are dropped at once': shortRun(
    {},
    [1, timeOut(1), timeOut(2)],
    [
      2,
      { kind: 'Drop', message: { from: 1, to: 2, n: 1, copy: 0 } },
      { kind: 'Drop', message: { from: 1, to: 3, n: 1, copy: 0 } },
      { kind: 'Drop', message: { from: 2, to: 3, n: 1, copy: 0 } },
    ],
  ),
  'a stale follower read': shortRun({ settings: { followerReads: 'stale' } }, [1, get(2)]),
}

const MEMBERSHIP = {
  'an election during joint consensus': shortRun(
    { settings: { membership: 'joint', catchUp: false, reads: 'readIndex' } },
    ELECT_S1,
    [30, put()],
    [100, change([4])],
    [101, get()],
    [121, crash(1)],
    [125, timeOut(2)],
  ),
  'a lone server refuses changes and adds a learner': shortRun(
    { servers: 1, settings: { noOp: true, reads: 'readIndex' } },
    [1, timeOut(1), heartbeat(1), get()],
    [30, change([], [1]), change([1]), { kind: 'AddLearner', server: 1 }, promote(5)],
    [60, { kind: 'AddLearner', server: 2 }, timeOut(2)],
    [150, timeOut(2), transfer(1, 2), transfer(1, 1), crash(2), put(), promote(2)],
    [400, promote(2), change([3])],
  ),
  'the leader leaves one member behind': shortRun(
    { servers: 2, settings: { noOp: true } },
    ELECT_S1,
    [30, put()],
    [80, change([], [1])],
    [150, timeOut(1)],
  ),
  'a new server learns of a cluster of one': shortRun(
    { servers: 2, settings: { noOp: true, maxEntries: 1 } },
    ELECT_S1,
    [30, put()],
    [80, change([], [2])],
    [120, change([3])],
  ),
  'a new server never catches up': shortRun(
    { settings: { noOp: true, catchUp: true, electionTimeoutMax: millis(160) } },
    ELECT_S1,
    [30, put()],
    [80, change([4]), crash(4)],
    [1700, put()],
  ),
  'a new server’s only configuration is rolled back': shortRun(
    { settings: { catchUp: false, maxEntries: 1 } },
    ELECT_S1,
    [30, put()],
    [80, change([4]), cut(1, 2), cut(1, 3)],
    [150, crash(1), timeOut(2)],
    [170, put(2)],
    [220, change([4])],
  ),
  'a transfer to a server that loses its disk': shortRun(
    { settings: { noOp: true, catchUp: false } },
    ELECT_S1,
    [30, put()],
    [80, change([4])],
    [200, transfer(1, 4), transfer(1, 2), put(), { kind: 'RestartWithout', server: 4, loses: 'disk' }],
  ),
  'TimeoutNow arrives twice': shortRun(
    {},
    ELECT_S1,
    [40, put()],
    [51, transfer(1, 2)],
    [71, ...replay(1, 2, 5, 50)],
  ),
  'a forced configuration keeps everything': shortRun({}, ELECT_S1, [
    30,
    crash(2),
    crash(3),
    { kind: 'ForceConfiguration', survivors: [1] },
    put(),
  ]),
  'a forced configuration loses a no-op': shortRun(
    { settings: { noOp: true } },
    [1, cut(1, 3), timeOut(1)],
    [60, { kind: 'ForceConfiguration', survivors: [3] }],
  ),
  'a forced configuration loses a write': shortRun(
    {},
    ELECT_S1,
    [30, cut(1, 3), put()],
    [100, { kind: 'ForceConfiguration', survivors: [3] }],
  ),
}

const SITES: Act = {
  kind: 'SetSites',
  sites: [
    { name: 'East', servers: [1, 2] },
    { name: 'West', servers: [3] },
    { name: 'North', servers: [] },
  ],
  latencies: [0, 1, 2].map(() => [millis(10), millis(10), millis(10)]),
}

const FAULTS = {
  'interventions without effect': shortRun(
    {},
    ELECT_S1,
    [2, ...Array.from({ length: MAX_MESSAGE_COPIES + 1 }, () => duplicate(1, 3, 1)), duplicate(1, 3, 99)],
    [45, timeOut(1), restart(1), resume(1), heartbeat(2), retry(1, 2), crash(9), loseTail(2)],
    [46, { kind: 'StallDisk', server: 2, duration: 0 }, { kind: 'ClientTimeOut', client: 11, serial: 1 }],
    [47, crash(3), crash(3), pause(2), pause(2), { kind: 'CrashSite', site: 'East' }],
  ),
  'a server is paused': shortRun(
    {},
    ELECT_S1,
    [45, pause(2), resume(2), pause(2), pause(3)],
    [100, resume(2), crash(3)],
  ),
  'links and messages are handled by hand': shortRun(
    {},
    [1, timeOut(1), ...replay(1, 2, 1, 5), { kind: 'Deliver', message: { from: 1, to: 3, n: 1, copy: 0 } }],
    [50, cut(1, 2), restore(1, 2), { kind: 'Partition', groups: [[1, 2, 3]] }],
  ),
  'gestures keep a cut elsewhere': shortRun(
    { servers: 4 },
    ELECT_S1,
    [40, cut(3, 4)],
    [50, ...setLinks(cut, [1, 2], [3, 4])],
    [60, ...setLinks(cut, [2], [1]), ...setLinks(restore, [2], [3, 4])],
    [70, ...setLinks(restore, [1], [2, 3, 4])],
    [80, setTimer(4, 90), setTimer(4, 200), setTimer(2, 90), setTimer(3, 90)],
  ),
  'a message is sped up': shortRun({}, [
    1,
    timeOut(1),
    { kind: 'Expedite', message: { from: 1, to: 2, n: 1, copy: 0 }, by: millis(2) },
  ]),
  'a disk stalls': shortRun({}, ELECT_S1, [
    30,
    disk(1, 0),
    { kind: 'SetDisk', server: 1, latency: null },
    { kind: 'StallDisk', server: 1, duration: millis(50) },
    put(),
  ]),
  'servers reply before they flush': shortRun(
    { logs: ['12', '11', '12'], settings: { replyBeforeFsync: true, flushDelay: millis(50) } },
    ELECT_S1,
    [60, crash(2), put()],
    [85, crash(3)],
  ),
  'an entry is committed before it is flushed': shortRun({ settings: { replyBeforeFsync: true } }, ELECT_S1, [
    30,
    put(),
  ]),
  'sites change': shortRun(
    {},
    [1, SITES, { kind: 'MoveServer', server: 2, site: 'West' }, timeOut(1)],
    [2, { kind: 'SetSiteLatency', site: 'East', other: 'West', latency: millis(12) }],
    [3, { kind: 'SetSiteLatency', site: 'West', other: 'West', latency: millis(2) }],
    [4, { kind: 'PlaceClient', client: 11, place: { kind: 'server', server: 2 } }],
    [5, { kind: 'PlaceClient', client: 11, place: { kind: 'site', site: 'West' } }],
    [
      6,
      { kind: 'RestartSite', site: 'West' },
      { kind: 'ReconnectSite', site: 'West' },
      { kind: 'CrashSite', site: 'North' },
    ],
    [40, { kind: 'DisconnectSite', site: 'West' }, { kind: 'DisconnectSite', site: 'West' }, put()],
    [60, { kind: 'ReconnectSite', site: 'West' }, { kind: 'SetSites', sites: [], latencies: [] }],
  ),
}

/**
 * Short runs, by name, that lead to the sentences that the scenario library does not. Each is played until shortly
 * after its last intervention.
 */
export const RARE_CAPTION_SCENARIOS: Readonly<Record<string, SimulationConfig>> = {
  'a dropped vote': shortRun({}, [1, crash(3), timeOut(1)], [15, drop(2, 1, 1)]),
  'a vote split four ways': shortRun({ servers: 4 }, [1, ...[1, 2, 3, 4].map(timeOut)]),
  'two pre-votes that a heartbeat ends': shortRun({ servers: 5, settings: { preVote: true } }, ELECT_S1, [
    145,
    timeOut(2),
    timeOut(3),
  ]),
  ...ELECTIONS,
  ...REPLICATION,
  ...CLIENTS,
  ...MEMBERSHIP,
  ...FAULTS,
  ...RARE_RUNS,
  ...EDIT_RUNS,
}
