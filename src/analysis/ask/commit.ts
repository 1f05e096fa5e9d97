import type { ServerId, Term } from '../../core/base/ids.ts'
import { rulesBroken } from '../../core/simulation/rules-broken.ts'
import type { World } from '../../core/simulation/world.ts'
import { clusterConfiguration, commitStatus, countQuorum, type QuorumCount } from '../queries/cluster.ts'
import { type EntryName, fateOf, hasEntry, holdersOf } from '../queries/entry.ts'
import { type Obstacle, obstaclesOf } from '../queries/obstacles.ts'
import { clusterOf, leaderOf } from '../queries/world.ts'
import { type Future, type Moment, waitUnitMicros } from './future.ts'
import { type Help, type Helped, leastHelp } from './help.ts'

/** What must happen before an entry is committed. */
export interface CommitAnswer {
  readonly kind: 'commit'
  readonly entry: EntryName
  readonly fate: 'committed' | 'replaced' | 'open'
  /** Whether all rules have been kept. */
  readonly isPromised: boolean
  /** The running servers that know that its index is committed. */
  readonly knownBy: readonly ServerId[]
  /** How many members have it on disk. */
  readonly stored: QuorumCount
  /** How many servers exist, members or not. */
  readonly servers: number
  readonly obstacles: readonly Obstacle[]
  readonly leader: { readonly id: ServerId; readonly term: Term; readonly hasIt: boolean } | null
  /** The smallest remedy found; `null` if no future was found in which it is committed. */
  readonly found: Helped | null
  readonly tried: number
}

export function whatCommits(moment: Moment, entry: EntryName): CommitAnswer {
  const { setup, state } = moment
  const { hosts } = state
  const fate = fateOf(state, entry)
  const leader = leaderOf(hosts)
  const cluster = clusterOf(state)
  const holders = holdersOf(hosts, entry)
  const elections = hosts
    .filter((host) => host.server.role !== 'leader' && hasEntry(host.server.log, entry))
    .map(({ id }): Help => ({ kind: 'Elect', server: id }))
  const also: readonly Help[] = [{ kind: 'Command' }, ...elections]
  const found =
    fate === 'open' ? leastHelp(moment, also, (future, help) => commits(future, help, entry)) : null
  return {
    kind: 'commit',
    entry,
    fate,
    isPromised: !rulesBroken({ setup, scriptDone: state.scriptDone }),
    knownBy: commitStatus(cluster, entry.index).knownBy,
    stored: countQuorum(clusterConfiguration(cluster.servers), state.settings, (id) => holders.includes(id)),
    servers: hosts.length,
    obstacles: obstaclesOf(cluster),
    leader: leader && {
      id: leader.id,
      term: leader.server.currentTerm,
      hasIt: hasEntry(leader.server.log, entry),
    },
    found,
    tried: moment.tried,
  }
}

function commits(future: Future, help: readonly Help[], entry: EntryName): boolean {
  const patience = 4 * waitUnitMicros(future.world)
  const isDecided = (world: World) => fateOf(world, entry) !== 'open'
  for (const one of help) if (one.kind === 'Elect' && !future.elect(one.server)) return false
  if (help.some(({ kind }) => kind === 'Command')) {
    const leads = ({ hosts }: World) => leaderOf(hosts) !== null
    if (!future.until((world) => leads(world) || isDecided(world), patience)) return false
    const leader = leaderOf(future.world.hosts)
    if (leader !== null)
      future.act({ kind: 'Command', server: leader.id, command: { kind: 'Put', key: 'new', value: '1' } })
  }
  return future.until(isDecided, patience) && fateOf(future.world, entry) === 'committed'
}
