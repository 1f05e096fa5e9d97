import type { ServerId, Term } from '../../core/base/ids.ts'
import { hasQuorum } from '../../core/raft/configuration.ts'
import { configuration } from '../../core/raft/server.ts'
import type { Host } from '../../core/simulation/host.ts'
import { rulesBroken } from '../../core/simulation/rules-broken.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import { type EntryName, fateOf, hasEntry, holdersOf, isBehind } from '../queries/entry.ts'
import { leaderOf } from '../queries/world.ts'
import { type Future, type Moment, type Played, waitUnitMicros } from './future.ts'

/** Whether an entry can still be lost: another entry is committed in its place. */
export interface LossAnswer {
  readonly kind: 'loss'
  readonly entry: EntryName
  readonly fate: 'committed' | 'replaced' | 'open'
  /** Whether all rules have been kept: only then a committed entry is safe. */
  readonly isPromised: boolean
  /** Those that have it on disk: a crash takes the rest. */
  readonly holders: readonly ServerId[]
  readonly servers: number
  /** Every server stores it, and no pending message or disk write can take it from one. */
  readonly isEverywhere: boolean
  /** The future in which it is lost, and who leads there; `null` if none was found, which proves nothing. */
  readonly found: { readonly future: Played; readonly leader: ServerId; readonly term: Term } | null
  readonly tried: number
}

/** Looks for a future in which an entry is lost: a server without it becomes leader, and the others take its log. */
export function canBeLost(moment: Moment, entry: EntryName): LossAnswer {
  const { setup, state } = moment
  const { hosts } = state
  const fate = fateOf(state, entry)
  const isPromised = !rulesBroken({ setup, scriptDone: state.scriptDone })
  const isDecided = fate === 'replaced' || (fate === 'committed' && isPromised)
  const found = isDecided ? null : findLoss(moment, entry)
  const holders = holdersOf(hosts, entry)
  const isEverywhere = holders.length === hosts.length && !isOverwritePending(state, entry)
  const { tried } = moment
  return { kind: 'loss', entry, fate, isPromised, holders, servers: hosts.length, isEverywhere, found, tried }
}

/** A delayed AppendEntries from a leader that lacked the entry can still erase it (§5.3). */
function isOverwritePending({ hosts, network }: WorldState, entry: EntryName): boolean {
  if (hosts.some(({ writing: { content } }) => content !== null && !hasEntry(content.disk.log, entry)))
    return true
  const pending = [
    ...network.flights.all(),
    ...hosts.flatMap(({ inbox, writing }) => [...inbox, ...writing.held]),
  ]
  return pending.some(({ message }) => {
    if (message.kind !== 'AppendEntries') return false
    const { log, currentTerm } = (hosts[message.to - 1] as Host).server
    return (
      message.term >= currentTerm &&
      message.entries.some((sent) => sent.index <= entry.index && !hasEntry(log, sent))
    )
  })
}

function findLoss(moment: Moment, entry: EntryName): LossAnswer['found'] {
  for (const one of moment.state.hosts.filter(({ server }) => !hasEntry(server.log, entry)).sort(soonest)) {
    if (moment.isOver) return null
    const future = moment.begin()
    const term = lose(future, one.id, entry)
    if (term !== null) return { future: future.played(), leader: one.id, term }
  }
  return null
}

/** A future in which fewer servers must come back is easier to believe. */
const soonest = (a: Host, b: Host): number => Number(b.up && !b.paused) - Number(a.up && !a.paused)

/** Returns the term in which `winner` leads, or `null` if the entry survives. */
function lose(future: Future, winner: ServerId, entry: EntryName): Term | null {
  const { world } = future
  const { hosts } = world
  const patience = 4 * waitUnitMicros(world)
  const own = hosts[winner - 1] as Host
  if (leaderOf(hosts) !== own) {
    bringTogether(future, own)
    if (leaderOf(hosts) !== own && !future.elect(winner)) return null
  }
  const term = own.server.currentTerm
  // It commits an entry of its own term, which takes the place of the other or follows the one that does.
  const length = Math.max(own.server.log.length + 1, entry.index)
  while (own.server.role === 'leader' && own.server.log.length < length) {
    const before = own.server.log.length
    const command = { kind: 'Put', key: 'new', value: `${before + 1}` } as const
    future.act({ kind: 'Command', server: winner, command })
    if (!future.until(() => own.server.log.length > before, patience)) return null
  }
  if (!future.until(() => fateOf(world, entry) === 'replaced', patience)) return null
  // For those who watch: the servers that were kept away come back, and erase it.
  if (isCut(future, hosts)) future.act(HEAL)
  future.until(
    () => hosts.every(({ up, paused, server }) => !up || paused || !hasEntry(server.log, entry)),
    patience,
  )
  return term
}

/** Servers that would vote for the candidate hear each other; the present leader and newer logs are kept away. */
function bringTogether(future: Future, candidate: Host): void {
  const { hosts } = future.world
  const leader = leaderOf(hosts)
  const willing = hosts.filter(
    (host) => host === candidate || (host !== leader && !isBehind(candidate.server.log, host.server.log)),
  )
  const isUp = ({ up, paused }: Host) => up && !paused
  const group = willing.filter((host) => host === candidate || isUp(host))
  const isEnough = () =>
    hasQuorum(configuration(candidate.server), (id) => group.some((host) => host.id === id))
  for (const host of willing) if (!isEnough() && !group.includes(host)) group.push(host)
  const ids = group.map(({ id }) => id).sort((a, b) => a - b)
  const others = hosts.filter((host) => !group.includes(host) && host.up)
  const areApart = others.every((a) => group.every((b) => future.world.network.isCut(a.id, b.id)))
  if (!areApart) future.act({ kind: 'Partition', groups: [ids] })
  else if (isCut(future, group)) future.act(others.length > 0 ? { kind: 'Partition', groups: [ids] } : HEAL)
  for (const { id, up, paused } of group) {
    if (!up) future.act({ kind: 'Restart', server: id })
    else if (paused) future.act({ kind: 'Resume', server: id })
  }
}

const HEAL = { kind: 'Heal' } as const

export const isCut = ({ world }: Future, hosts: readonly Host[]): boolean =>
  hosts.some((a) => hosts.some((b) => world.network.isCut(a.id, b.id)))
