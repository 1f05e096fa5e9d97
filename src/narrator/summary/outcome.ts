// A summary's last lines: the violations, and what became of the clients' commands.

import { group, groups, sort } from 'd3-array'
import { findLeaderHost } from '#analysis/queries/world.ts'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { findAssumptionBrokenSoFar } from '#core/simulation/interventions/broken-assumptions.ts'
import { hasHadUnsafeSetting } from '#core/simulation/interventions/intervention-traits.ts'
import type { Account } from './account.ts'
import { type EntryLife, holds } from './entry-lives.ts'
import type { NamedCommand, SummaryClaim } from './sentences.ts'

/** In the order in which they are told. `isNowhere` and `isNotOnLeader` are the two cases of `areBroken`. */
const FATES = [
  'isNowhere',
  'isNotOnLeader',
  'areSafe',
  'areAcknowledged',
  'areCommittedUnanswered',
  'areDoomed',
  'areOpen',
  'areUnanswered',
] as const

type Fate = (typeof FATES)[number]

/** Tells the outcome of a run, as far as its account goes. */
export function describeOutcome(account: Account): SummaryClaim[] {
  const violations = groups(account.violations, ({ kind }) => kind).map(([, all]): SummaryClaim => {
    const { after: _, ...violation } = all[0] as (typeof all)[number]
    return { id: 'wasViolated', violation, count: all.length }
  })
  const commands = listCommands(account)
  const byFate = group(commands, ({ fate }) => fate)
  const fates = FATES.flatMap((fate): SummaryClaim[] => {
    const named = byFate.get(fate)?.map((command) => command.named)
    if (named === undefined) return []
    return fate === 'isNowhere' || fate === 'isNotOnLeader'
      ? [{ id: 'areBroken', commands: named, isNowhere: fate === 'isNowhere' }]
      : [{ id: fate, commands: named }]
  })
  const hasWrite = commands.some(({ named }) => isKeyValueWrite(named.command))
  return [
    ...violations,
    ...fates,
    ...(hasWrite || violations.length > 0 ? [] : [{ id: 'noWrites' } as const]),
  ]
}

/** Lists the clients' commands. One without a fate is not told: it has an answer, or a retry has taken its place. */
function listCommands(account: Account): { named: NamedCommand; fate: Fate | null }[] {
  const livesOf = group(
    account.lives.byIndex.flat(),
    ({ entry: { request } }) => `${request?.client} ${request?.serial}`,
  )
  const findFate = createFateFinder(account)
  return [...account.operations].flatMap(([client, bySerial]) => {
    const operations = sort(bySerial.values(), ({ serial }) => serial)
    const equals = group(operations, ({ command }) => JSON.stringify(command))
    return operations.flatMap((operation) => {
      const { serial, command } = operation
      if (command.kind === 'OpenSession') return []
      const attempts = client === MANUAL_CLIENT_ID ? (equals.get(JSON.stringify(command)) ?? []) : [operation]
      const fate = findFate(operation, livesOf.get(`${client} ${serial}`) ?? [])
      const isOpen = fate === 'areDoomed' || fate === 'areOpen' || fate === 'areUnanswered'
      const previous = attempts[attempts.indexOf(operation) - 1]
      const named = { client, serial, command, isRepeat: previous?.result === null }
      return { named, fate: isOpen && attempts.at(-1) !== operation ? null : fate }
    })
  })
}

/** Returns a function that finds an operation's fate, given the entries that leaders have appended for it. */
function createFateFinder({
  world,
  lives,
}: Account): (operation: ClientOperation, own: EntryLife[]) => Fate | null {
  const areGuaranteed = !hasHadUnsafeSetting(world) && findAssumptionBrokenSoFar(world.hosts) === null
  const leader = findLeaderHost(world.hosts)?.server
  const lastCommitted = lives.byIndex.flat().findLast(({ commit }) => commit !== null)?.entry
  // Terms never fall along a log, so an entry of a later term rules out all the later indexes too.
  const isRuledOut = ({ entry }: EntryLife) =>
    lastCommitted !== undefined && (entry.index <= lastCommitted.index || entry.term < lastCommitted.term)
  const findFateOfPromise = (own: EntryLife[]): Fate => {
    if (!world.hosts.some(({ server }) => own.some((life) => holds(server.log, life)))) return 'isNowhere'
    // A leader counts as lacking a write only if its term is at least the entry's, because an earlier leader need not
    // have it.
    const isLacking =
      leader !== undefined &&
      own.every((life) => life.entry.term <= leader.currentTerm && !holds(leader.log, life))
    return isLacking ? 'isNotOnLeader' : 'areAcknowledged'
  }
  return ({ command, result }, own) => {
    const hasResult = result !== null && result.kind !== 'SessionExpired'
    if (!isKeyValueWrite(command)) return hasResult ? null : 'areUnanswered'
    if (result?.kind === 'Mismatch') return null
    const isCommitted = own.some(({ commit }) => commit !== null)
    if (hasResult) return areGuaranteed && isCommitted ? 'areSafe' : findFateOfPromise(own)
    if (isCommitted) return 'areCommittedUnanswered'
    return areGuaranteed && own.length > 0 && own.every(isRuledOut) ? 'areDoomed' : 'areOpen'
  }
}
