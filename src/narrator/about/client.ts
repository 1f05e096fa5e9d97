// The answer about a client: whether the promises to it hold, and what has become of its other commands.

import { groups } from 'd3-array'
import { dequal } from 'dequal'
import { canServerReachQuorum, currentLeader } from '#analysis/queries/cluster.ts'
import { type Claim, remark } from '#content/narration/facts/claim.ts'
import { type ClientCommand, isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { ClientViewModel } from '#engine/protocol/protocol.ts'
import { MAX_NAMED_COMMANDS } from '../beats/name-entries.ts'
import { getServer } from '../subject/conditions.ts'
import { hasEnded } from './delivery.ts'
import {
  areHoldersKnown,
  type Entry,
  findContents,
  findFate,
  findLeaderWithout,
  isNowhere,
  listHolders,
} from './fate.ts'
import { findLast, nameServers, type Point, type Points, point, say, type View } from './view.ts'

/** A command that got no result, at least one of the times that the client issued it. */
export interface CommandRow {
  readonly command: ClientCommand
  /** Oldest first. A retry by hand is a new operation, with an entry and a fate of its own. */
  readonly attempts: readonly Attempt[]
}

export interface Attempt {
  readonly command: ClientCommand
  readonly hasResult: boolean
  /** What the client was told. */
  readonly told: Claim
  /** `null` if the frame does not show it. */
  readonly fate: Claim | null
  /** Its latest entry, if any. */
  readonly entry: Entry | undefined
}

const TOLD_CLAIMS = {
  waiting: 'toldNothingYet',
  'backing off': 'toldToRetry',
  'no session': 'waitsForSession',
  'given up': 'toldNothingAndGaveUp',
  // An operation that is answered without a result has lost its session.
  answered: 'toldNothingAndGaveUp',
} as const

/**
 * Lists the points about a client. Whether its promises hold comes last, unless one is broken or nothing is unanswered.
 */
export function listClientPoints(view: View, client: ClientViewModel, rows: readonly CommandRow[]): Points {
  const leader = currentLeader(view.frame.servers)
  const isMistaken =
    view.conformance === 'correct' && leader !== null && client.leader !== null && client.leader !== leader.id
  const unanswered = rows.flatMap(({ attempts }) => attempts.slice(-1)).filter(({ hasResult }) => !hasResult)
  const hasFate = (id: Claim['id']) =>
    view.conformance === 'correct' && unanswered.some(({ fate }) => fate?.id === id)
  const promises = describePromises(view, client)
  const startsWithPromises =
    unanswered.length === 0 || promises.claims.some((claim) => claim && claim.id === 'promiseIsBroken')
  const commands = unanswered.map(({ command }) => command)
  const isLost = unanswered.every(({ fate }) => fate?.id === 'commandIsDoomed')
  return [
    ...listHarms(view, client),
    startsWithPromises && promises,
    commands.length > 0 &&
      point(isLost ? 'lostWrite' : 'noReply', say('lacksResults', { client: client.id, commands })),
    view.conformance === 'correct' &&
      unanswered.map((attempt) => explainSilence(view, attempt)).find((found) => found),
    hasFate('commandIsDoomed') &&
      point(
        'lostWrite',
        remark(
          'A leader replies only after a commit, so nobody reports a loss. The client can only send the command again.',
        ),
      ),
    hasFate('commandIsCommitted') &&
      point(
        'noReply',
        describeReply(view, client),
        remark('Without a reply, the client cannot tell a committed command from a lost one.'),
      ),
    hasFate('commandIsOpen') &&
      point(
        'reply',
        remark(
          'A leader replies only after a commit, so no reply means no promise. The command may yet be committed or overwritten.',
        ),
      ),
    isMistaken &&
      point(
        'request',
        say('believesFormerLeader', { client: client.id, server: client.leader, leader: leader.id }),
      ),
    !startsWithPromises && { ...promises, claims: promises.claims.slice(-1) },
  ]
}

/** Says what has become of the last reply that was sent to a client, unless it has arrived. */
function describeReply(view: View, { id: client }: ClientViewModel): Claim | null {
  const reply = view.messages.findLast(({ to }) => to === client)
  if (reply === undefined) return null
  const values = { client, sender: reply.from }
  if (!hasEnded(view, reply)) return say('replyToClientIsUnderWay', values)
  return reply.lossReason === null ? null : say('replyToClientWasLost', values)
}

/** Says why the leader that accepted a command has not committed it. */
function explainSilence(view: View, { command, entry, fate }: Attempt): Point | null {
  if (entry === undefined || fate === null || fate.id === 'commandIsCommitted') return null
  const append = findLast(
    view,
    ['CommandAppended'],
    ({ index, term }) => index === entry.index && term === entry.term,
  )
  if (append === undefined) return null
  const server = getServer(view.frame, append.fact.server)
  const values = { server: server.id, command }
  if (server.state === 'down' || server.role !== 'leader' || server.currentTerm > entry.term)
    return point('lostWrite', say('acceptedAndFell', values))
  return server.state === 'up' && !canServerReachQuorum(view.frame, server)
    ? point('minorityWrite', say('acceptedWhileCutOff', values))
    : null
}

function listHarms(view: View, { id: client }: ClientViewModel): Points {
  const stale = findLast(view, ['ClientAnswered'], (fact) => fact.client === client && fact.stale)?.fact
  const repeat = findLast(
    view,
    ['CommandDuplicated'],
    (fact) => fact.client === client && !fact.hasSession,
  )?.fact
  // Do not call a read stale if a write has run twice, because that brings back an old value, which the read rightly
  // returns.
  const hasRepeat = findLast(view, ['CommandDuplicated'], ({ hasSession }) => !hasSession) !== undefined
  return [
    repeat && point('duplicate', say('writeRunsAgain', { client, command: repeat.command })),
    stale && !hasRepeat && point('read', say('readWasStale', { client, sender: stale.server })),
  ]
}

function describePromises(view: View, { id: client, done }: ClientViewModel): Point {
  const answers = view.facts.flatMap(({ fact }) =>
    fact.kind === 'ClientAnswered' && fact.client === client && isPromise(fact) ? fact.command : [],
  )
  if (view.conformance === 'unsafe')
    return point(
      'contradiction',
      describeBrokenPromise(view, client, answers) ?? say('promisesAreUnsure', { client }),
    )
  if (view.conformance === 'unknown')
    return point(
      'reply',
      describeBrokenPromise(view, client, answers) ??
        remark('Whether an acknowledged write stays safe depends on the program that these servers run.'),
    )
  // The records and the client's list may both have dropped the earliest answers.
  const isComplete =
    done.every(({ serial }, i) => serial <= done.length + i + 1) &&
    answers.length === done.filter(isPromise).length
  if (isComplete && answers.length === 0) return point('reply', say('nothingPromised', { client }))
  return point(
    'reply',
    say('noPromiseIsBroken', { client }),
    isComplete && answers.length <= MAX_NAMED_COMMANDS
      ? say('promisesHold', { client, commands: answers, count: answers.length })
      : say('allPromisesHold', { client }),
  )
}

const isPromise = ({ command, result }: Pick<ClientOperation, 'command' | 'result'>): boolean =>
  isKeyValueWrite(command) && (result?.kind === 'Done' || result?.kind === 'Found')

function describeBrokenPromise(
  view: View,
  client: ClientViewModel['id'],
  promised: readonly ClientCommand[],
): Claim | undefined {
  for (const command of promised.slice(-MAX_CHECKED_PROMISES)) {
    const entries = listAppends(view, client, command, -1)
    if (entries.length === 0) continue
    const isLost = entries.every((entry) => isNowhere(view, entry))
    if (isLost || entries.every((entry) => findLeaderWithout(view, entry)))
      return say('promiseIsBroken', { client, command, isNowhere: isLost })
  }
  return undefined
}

const MAX_CHECKED_PROMISES = 20

/** Lists a client's recent commands that got no result. Those that still have none come first, oldest first. */
export function listCommandRows(view: View, client: ClientViewModel): CommandRow[] {
  const operations = [...client.done, ...client.pending].sort((a, b) => a.serial - b.serial)
  return groups(
    operations,
    (operation) => operations.find(({ command }) => dequal(command, operation.command)) ?? operation,
  )
    .filter(([, equals]) => !equals.every(hasResult))
    .map(([{ command }, equals]) => ({
      command,
      attempts: equals.map((operation) => describeAttempt(view, client, operation)),
    }))
    .sort((a, b) => Number(a.attempts.at(-1)?.hasResult) - Number(b.attempts.at(-1)?.hasResult))
}

const hasResult = ({ result }: ClientOperation): boolean =>
  result !== null && result.kind !== 'SessionExpired'

function describeAttempt(view: View, client: ClientViewModel, operation: ClientOperation): Attempt {
  const { serial, command, state } = operation
  const values = { client: client.id, serial }
  if (hasResult(operation)) {
    const told = say(isPromise(operation) ? 'toldSuccess' : 'toldResult', values)
    return { command, hasResult: true, told, fate: null, entry: undefined }
  }
  const entries = listEntriesOf(view, client, operation)
  const fate = entries && isKeyValueWrite(command) ? describeCommandFate(view, entries) : null
  return {
    command,
    hasResult: false,
    told: say(TOLD_CLAIMS[state], values),
    fate: fate && { ...fate, values: { ...fate.values, ...values } },
    entry: entries?.at(-1),
  }
}

/** Lists the entries that leaders have appended for an operation, or returns `null` if an equal one may own them. */
function listEntriesOf(
  view: View,
  { id, done, pending }: ClientViewModel,
  operation: ClientOperation,
): Entry[] | null {
  const { serial, command, issuedIn } = operation
  const appends = listAppends(view, id, command, issuedIn)
  const hasTwin = [...done, ...pending].some(
    (other) => other.serial !== serial && dequal(other.command, command),
  )
  const isRecorded = findLast(
    view,
    ['ClientSent', 'ClientNeedsSession'],
    (fact) => fact.client === id && dequal(fact.command, command),
  )
  const owners = appends.map(
    (entry) => findContents(view, entry)?.request?.serial ?? (hasTwin ? null : serial),
  )
  return owners.includes(null) || !isRecorded ? null : appends.filter((_, i) => owners[i] === serial)
}

const listAppends = (view: View, client: number, command: ClientCommand, since: number): Entry[] =>
  view.facts.flatMap(({ event, fact }) =>
    event >= since &&
    fact.kind === 'CommandAppended' &&
    fact.client === client &&
    dequal(fact.command, command)
      ? withOwnCopy(view, fact)
      : [],
  )

/**
 * Returns an append's entry with its contents. After a broken rule, the index and term alone may match another command.
 */
function withOwnCopy({ frame }: View, { index, term, command }: FactOfKind<'CommandAppended'>): Entry {
  const own = frame.servers
    .flatMap(({ entries }) => entries)
    .find((copy) => copy.index === index && copy.term === term && dequal(copy.command, command))
  return { index, term, own }
}

/** Says what has become of a command, which is the best fate among its entries. It may have none yet, or several. */
function describeCommandFate(view: View, entries: readonly Entry[]): Claim | null {
  const fates = entries.map((entry) => findFate(view, entry))
  const count = fates.filter((fate) => fate === 'committed').length
  if (count > 0) return say('commandIsCommitted', { count })
  if (fates.includes('unknown') || !entries.every((entry) => areHoldersKnown(view, entry))) return null
  const holders = nameServers([...new Set(entries.flatMap((entry) => listHolders(view, entry)))])
  if (fates.length > 0 && fates.every((fate) => fate === 'doomed')) return say('commandIsDoomed', holders)
  if (holders.count === 0) return say('commandIsInNoLog', {})
  return say(
    fates.includes('everywhere') || fates.includes('onMajority') ? 'commandIsSafe' : 'commandIsOpen',
    holders,
  )
}
