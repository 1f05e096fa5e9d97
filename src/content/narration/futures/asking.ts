import type { CommitAnswer } from '../../../analysis/ask/commit.ts'
import type { Help, Helped } from '../../../analysis/ask/help.ts'
import type { LossAnswer } from '../../../analysis/ask/loss.ts'
import type { ProgressAnswer } from '../../../analysis/ask/progress.ts'
import type { EntryName } from '../../../analysis/queries/entry.ts'
import type { Obstacle } from '../../../analysis/queries/obstacles.ts'
import type { Candidacy } from '../../../analysis/search/elections.ts'
import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import { capital, formatList, inWords, many, ms, names, pluralForm } from '../sentence.ts'
import { describeCount, describeShortage } from '../standstill.ts'

/** An answer: the short one first, and then why. */
export interface AnswerWords {
  readonly answer: string
  readonly why: readonly string[]
  /** Where the paper says so. */
  readonly rule: string | null
}

/** Can this entry still be lost? */
export function lossWords(loss: LossAnswer): AnswerWords {
  const { fate, isPromised, holders, servers, isEverywhere, found } = loss
  if (fate === 'replaced' && !isPromised) return REPLACED_UNDER_BROKEN_RULE
  if (fate === 'replaced')
    return says('It is lost already.', ['Another entry is committed in its place.'], '§5.3')
  if (fate === 'committed' && isPromised)
    return says(
      'No, it is committed.',
      [
        'Every majority includes a server that stores it.',
        'That server does not vote for a candidate without it.',
      ],
      '§5.4.1',
    )
  if (found !== null) {
    const leader = nameOf(found.leader)
    const why = `${leader} does not store it and could become leader if conditions change. The others then replace it.`
    return fate === 'committed'
      ? says('Yes, although it is committed.', ['A rule of Raft was broken in this run.', why], null)
      : says('Yes.', [why], holders.length * 2 > servers ? '§5.4.2' : '§5.3')
  }
  if (isEverywhere)
    return isPromised
      ? says('No.', [`All ${many(servers, 'server')} store it, so every new leader has it.`], '§5.4.1')
      : says('No such future was found.', [`All ${many(servers, 'server')} store it.`], null)
  return says(
    'No such future was found.',
    [
      loss.tried === 0
        ? 'Every server has it in its log.'
        : 'Each attempt to have a server without it overwrite it failed.',
      fate === 'committed' ? 'But a rule of Raft was broken in this run.' : 'That is no proof.',
    ],
    null,
  )
}

/** What must happen before this entry is committed? */
export function commitWords(commit: CommitAnswer): AnswerWords {
  const { fate, isPromised, entry, knownBy, stored, servers, obstacles, leader, found } = commit
  if (fate === 'committed')
    return knownBy.length > 0
      ? says('Nothing: it is committed.', [], null)
      : says(
          'It is committed, but no running server knows that.',
          ['A leader that stores it finds out by committing an entry from its own term.'],
          '§5.4.2',
        )
  if (fate === 'replaced')
    return isPromised
      ? says('It can never be committed.', ['Another entry is committed in its place.'], '§5.3')
      : REPLACED_UNDER_BROKEN_RULE
  const count = `${capital(describeCount(stored, servers))} ${stored.count < 2 ? 'has' : 'have'} it on disk`
  const isOld =
    leader?.hasIt === true
      ? entry.term < leader.term
      : found?.help.some(({ kind }) => kind === 'Command') === true
  const why = [
    stored.count * 2 > stored.size
      ? `${count}: a majority.`
      : `${count}, and a quorum is ${inWords(stored.needed)}.`,
    ...(isOld ? ['A leader counts only copies of entries of its own term. Older entries follow.'] : []),
    ...(leader !== null && !leader.hasIt
      ? [`${nameOf(leader.id)} leads term ${leader.term} without it.`]
      : []),
    ...obstacles.map(describeObstacle),
  ]
  const rule = isOld ? '§5.4.2' : '§5.3'
  if (found === null) return says('No future was found in which it is committed.', why, rule)
  if (found.help.length === 0)
    return says(
      nextStep(commit),
      [...why, `No help is needed: it is committed after ${ms(found.after)}.`],
      rule,
    )
  return says(
    `One way: ${describeRemedy(found.help)}.`,
    [`It is then committed after ${ms(found.after)}.`, ...describeAlternatives(found), ...why],
    rule,
  )
}

/** Where the cluster only has to go on. */
function nextStep({ entry, stored, leader }: CommitAnswer): string {
  const missing = stored.needed - stored.count
  if (leader === null || !leader.hasIt) return 'It is waiting for a leader that stores it.'
  if (entry.term < leader.term) return 'It is waiting for a leader to commit an entry from its own term.'
  if (missing <= 0) return 'It is waiting for a leader to learn that a quorum stores it.'
  return stored.set === 'only'
    ? `It is waiting for ${many(missing, 'more server')} to store it.`
    : 'It is waiting for majorities of both the old and the new members to store it.'
}

/** Can the cluster still make progress? */
export function progressWords({ isRuledOut, obstacles, leader, found }: ProgressAnswer): AnswerWords {
  const causes = obstacles.map(describeObstacle)
  if (found?.help.length === 0) {
    const how =
      leader === null
        ? `A leader is elected, and a new command is committed after ${ms(found.after)}.`
        : `A new command is committed after ${ms(found.after)}.`
    return says('Yes.', [how, ...causes], null)
  }
  const remedies =
    found === null
      ? ['No remedy was found.']
      : [
          `One way out: ${describeRemedy(found.help)}.`,
          `A new command is then committed after ${ms(found.after)}.`,
          ...describeAlternatives(found),
        ]
  return isRuledOut
    ? says('Not now.', [...causes, ...remedies], '§5.2')
    : says('Left alone, it stalled in the future that was tried.', [...causes, ...remedies], null)
}

function describeObstacle(obstacle: Obstacle): string {
  switch (obstacle.kind) {
    case 'TooFewRunning':
      return `${capital(describeShortage(obstacle.running, obstacle.servers))}.`
    case 'NoConnectedQuorum':
      return 'No server can exchange messages with a majority.'
    case 'LeaderCutOff': {
      const { followers } = obstacle
      const leader = nameOf(obstacle.leader)
      const cutOff = `Right now the leader, ${leader}, cannot exchange messages with a majority.`
      if (followers.length === 0) return cutOff
      return `${cutOff} ${names(followers)} can, but each heartbeat from ${leader} resets ${pluralForm(followers.length, 'its election timer', 'their election timers')}.`
    }
    case 'LostEntries': {
      const [leader, follower] = [nameOf(obstacle.leader), nameOf(obstacle.follower)]
      return `${leader}’s matchIndex still counts entries that ${follower} has lost, so ${leader} does not resend them. The next election resets matchIndex.`
    }
    case 'WaitingForDisk':
      return `Messages from ${names(obstacle.servers)} are waiting for a disk write.`
    default:
      return unreachable(obstacle)
  }
}

const describeAlternatives = ({ instead }: Helped): readonly string[] =>
  instead.length === 0 ? [] : [`You could instead ${instead.map(describeRemedy).join(', or ')}.`]

/** `heal the network and have S2 win an election`, in the order in which the steps were played. */
function describeRemedy(help: readonly Help[]): string {
  const phase = ({ kind }: Help) => ['Elect', 'Command'].indexOf(kind)
  const steps = help.toSorted((a, b) => phase(a) - phase(b)).map(describeStep)
  return formatList(steps)
}

function describeStep(step: Help): string {
  switch (step.kind) {
    case 'Heal':
      return 'heal the network'
    case 'Restart':
      return `restart ${nameOf(step.server)}`
    case 'Resume':
      return `resume ${nameOf(step.server)}`
    case 'Crash':
      return `crash ${nameOf(step.server)}`
    case 'Reboot':
      return `crash and restart ${nameOf(step.server)}`
    case 'Elect':
      return `have ${nameOf(step.server)} win an election`
    case 'Command':
      return 'send a new command'
    default:
      return unreachable(step)
  }
}

/** With a rule broken, committing one entry does not rule out another at the same index. */
const REPLACED_UNDER_BROKEN_RULE: AnswerWords = {
  answer: 'Another entry was committed at its index.',
  why: ['A rule of Raft was broken in this run, so that may not be final.'],
  rule: null,
}

const says = (answer: string, why: readonly string[], rule: string | null): AnswerWords => ({
  answer,
  why,
  rule,
})

/** `entry 2 of term 3` */
export const entryWords = ({ index, term }: EntryName): string => `entry ${index} of term ${term}`

/** `4 futures tried` */
export const triedWords = (tried: number): string => `${tried} ${pluralForm(tried, 'future')} tried`

/** Who can win an election now? `S2, S3 and S5 can win.` */
export function winnersWords(candidacies: readonly Candidacy[]): string {
  const winners = candidacies.filter(({ wins }) => wins).map(({ server }) => server)
  if (winners.length > 0) return `${names(winners)} can win.`
  return candidacies.every(({ isRuledOut }) => isRuledOut)
    ? 'No server can win now.'
    : 'No server won in the futures that were tried.'
}

/** What a future shows, as the title above it. */
export function futureTitle(answer: LossAnswer | CommitAnswer | ProgressAnswer): string {
  switch (answer.kind) {
    case 'loss':
      return `How ${entryWords(answer.entry)} can be lost`
    case 'commit':
      return `How ${entryWords(answer.entry)} can be committed`
    case 'progress':
      return 'How a new command is committed'
    default:
      return unreachable(answer)
  }
}
