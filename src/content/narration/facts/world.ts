import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type {
  ClientWorldFact,
  Fact,
  MessageFact,
  SettingsFact,
  WhyNothing,
  WorldFact,
} from '../../../core/simulation/facts.ts'
import { capital, groupsText, inWords, many, of, pluralForm, strong } from '../sentence.ts'
import { changeText, diskText, linkText, rateText } from '../settings.ts'
import { means, says, type Tellers, type Telling } from './telling.ts'

type ServersAndLinks = Exclude<WorldFact, MessageFact | ClientWorldFact>
type Of<Kind extends ServersAndLinks['kind']> = Extract<Fact, { kind: Kind }>

/** What was done to the servers and the links from outside the protocol. */
const DONE: Tellers<Exclude<ServersAndLinks, SettingsFact>['kind']> = {
  ServerCrashed: tellCrash,
  MessagesReleased: ({ count }) =>
    says(strong(`sent ${many(count, 'message')}`), ' that had been waiting for its disk'),
  ServerRestarted: ({ server, lastIndex }) =>
    means(
      [
        `${nameOf(server)} is back, as a follower.`,
        lastIndex === 0 ? 'Its log is empty.' : 'It still has its log.',
      ],
      strong('restarted'),
      ` as a follower, with ${logText(lastIndex)} from disk`,
    ),
  ServerPaused: ({ server }) =>
    means(
      [`${nameOf(server)} is paused.`, 'Messages to it wait until it runs again.'],
      strong('paused'),
      ': messages to it wait until it resumes',
    ),
  ServerResumed: ({ server, waiting }) => {
    const were = pluralForm(waiting, 'was', 'were')
    const waited = `${many(waiting, 'message')} ${were} waiting for it`
    return means(
      [`${nameOf(server)} is running again.`, `${capital(waited)}.`],
      strong('resumed'),
      `: ${waited}`,
    )
  },
  Partitioned: ({ groups }) => {
    const sides = groups.filter((group) => group.length > 0).length
    return means(
      sides > 1
        ? ['The network is split.', 'Servers can only reach their own side.']
        : ['All servers can reach each other.'],
      strong('Partition'),
      `: ${groupsText(groups)}`,
    )
  },
  Isolated: ({ server }) =>
    means(
      [`${nameOf(server)} is cut off.`, 'It cannot reach the other servers.'],
      strong('was cut off'),
      ' from all other servers',
    ),
  LinkCut: ({ from, to }) =>
    means(
      [`Messages from ${nameOf(from)} no longer reach ${nameOf(to)}.`],
      strong('Link cut'),
      ` from ${nameOf(from)} to ${nameOf(to)}`,
    ),
  LinkMended: ({ from, to }) =>
    means(
      [`Messages from ${nameOf(from)} can reach ${nameOf(to)} again.`],
      strong('Link repaired'),
      ` from ${nameOf(from)} to ${nameOf(to)}`,
    ),
  Healed: () =>
    means(['All servers can reach each other again.'], strong('Network healed'), ': no link is cut'),
  NothingToDo: ({ why }) => says(strong('Nothing to do'), `: ${whyNothing(why)}`),
  TooManyMessages: ({ most }) =>
    means(
      ['The run stops here.', 'Too many messages are in flight.'],
      strong(`More than ${most.toLocaleString('en')} messages are in flight`),
      '. Slower timers, shorter latencies or less duplication keep them few',
    ),
  TooLong: ({ what, most }) =>
    means(
      ['The run stops here.', 'It has become too long to remember.'],
      strong(`${most.toLocaleString('en')} ${what}`),
      ' are the most that a run can have',
    ),
}

/** What was changed about the whole cluster, or about what one server has and is. */
const CHANGED: Tellers<SettingsFact['kind']> = {
  StorageLost: ({ server, what }) =>
    means(
      [
        `${of(server)} disk lost ${what === 'vote' ? 'its vote' : 'everything'}.`,
        'Raft assumes this never happens.',
      ],
      strong(`lost ${what === 'vote' ? 'its vote' : 'everything on its disk'}`),
      ': Raft assumes that this never happens',
    ),
  ServerAdded: ({ server }) =>
    means(
      [`${nameOf(server)} is new.`, 'Its log is empty, and it is not a member yet.'],
      strong('started'),
      ': its log is empty, and it is not a member yet',
    ),
  DiskChanged: ({ latency }) => says(strong(`now has a disk that ${diskText(latency)}`)),
  ClockChanged: ({ rate }) => says(strong(`now has a clock at ${rateText(rate)} speed`)),
  SettingsChanged: ({ settings }) => says(strong('Settings changed'), `: ${changeText(settings)}`),
  LinkChanged: ({ from, to, settings }) =>
    says(strong(`Link from ${nameOf(from)} to ${nameOf(to)} changed`), `: ${linkText(settings)}`),
}

export const WORLD = { ...DONE, ...CHANGED }

function tellCrash({ server, lastIndex, unwritten, diskIncomplete }: Of<'ServerCrashed'>): Telling {
  const kept = `: currentTerm, votedFor and ${logText(lastIndex)} stay on disk`
  const plain = `${nameOf(server)} has crashed.`
  if (unwritten === null || (unwritten === 0 && diskIncomplete)) return means([plain], strong('crashed'))
  if (unwritten === 0) return means([plain, 'Its log, term and vote stay on disk.'], strong('crashed'), kept)
  const lost = `${unwritten === 1 ? 'one entry' : `${inWords(unwritten)} entries`} ${pluralForm(unwritten, 'was', 'were')} not on disk yet`
  return {
    ...means(
      [plain, `${capital(lost)} and ${pluralForm(unwritten, 'is', 'are')} lost.`],
      strong('crashed'),
      `: ${lost}`,
    ),
    rule: 'D 10.2.1',
  }
}

const logText = (lastIndex: number): string =>
  lastIndex === 0 ? 'an empty log' : `a log of ${lastIndex} ${pluralForm(lastIndex, 'entry', 'entries')}`

function whyNothing(why: WhyNothing): string {
  switch (why.kind) {
    case 'ServerDown':
      return `${nameOf(why.server)} is down`
    case 'ServerUp':
      return `${nameOf(why.server)} is up`
    case 'ServerNotPaused':
      return `${nameOf(why.server)} is not paused`
    case 'ServerPaused':
      return `${nameOf(why.server)} is paused`
    case 'NotLeader':
      return `${nameOf(why.server)} is not the leader`
    case 'NothingUnanswered':
      return `${nameOf(why.peer)} has answered all requests from ${nameOf(why.server)}`
    case 'NoSuchServer':
      return `there is no ${nameOf(why.server)}`
    case 'NoSuchMessage':
      return `that message from ${nameOf(why.from)} to ${nameOf(why.to)} is not in flight`
    case 'NoSuchCommand':
      return `${nameOf(why.client)} is not waiting for such a command`
    case 'EnoughCopies':
      return `that message from ${nameOf(why.from)} to ${nameOf(why.to)} already has ${why.most} copies`
    default:
      return unreachable(why)
  }
}
