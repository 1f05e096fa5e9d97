// Playback follows one follower through its repair, and that should be the first to delete entries. Which one that is
// depends on latencies that have yet to be drawn, so a copy of the world runs ahead to find out. The copy ignores the
// rest of the script, so that editing the future changes no record of the past.

import type { ServerId } from '../../base/ids.ts'
import type { Host } from '../cluster/host.ts'
import { measureLogGap } from '../observations/log-gaps.ts'
import { World } from '../world.ts'
import type { FactRecord } from './records.ts'

/** Enough for eight followers to back up a few dozen times. */
const MAX_FORECAST_EVENTS = 1000
/** A follower whose previous rejection is among this many facts is in the middle of a repair. */
const RECENT_FACTS = 30

/** Sets `firstToDelete` on the record of a rejection or a catch-up in the event that has just ended. */
export function noteFirstToDelete(facts: FactRecord[], world: World): void {
  for (let i = facts.length - 1; facts[i]?.event === world.event; i--) {
    const record = facts[i] as FactRecord
    const leader = findLeaderOfNewRepair(facts, i)
    const firstToDelete = leader === null ? undefined : forecastDeletion(world, leader)
    if (firstToDelete !== undefined) facts[i] = { ...record, firstToDelete }
  }
}

/** Further rejections get no forecast, because they can go on forever. */
function findLeaderOfNewRepair(facts: readonly FactRecord[], index: number): ServerId | null {
  const { fact } = facts[index] as FactRecord
  if (fact.kind === 'EntriesAppended') return fact.catchUp === undefined ? null : fact.leader
  if (fact.kind !== 'AppendRefused' || fact.why.kind === 'StaleTerm') return null
  const previous = facts
    .slice(Math.max(0, index - RECENT_FACTS), index)
    .findLast((other) => 'server' in other.fact && other.fact.server === fact.server)?.fact
  return previous?.kind === 'AppendRefused' && previous.leader === fact.leader ? null : fact.leader
}

function forecastDeletion(world: World, leader: ServerId): ServerId | undefined {
  const { hosts, network, setup, interventionCount } = world
  const { log } = (hosts[leader - 1] as Host).server
  const candidates = hosts.filter(
    ({ id, up, paused, server }) =>
      up &&
      !paused &&
      !network.isCut(leader, id) &&
      !network.isCut(id, leader) &&
      measureLogGap(log, server.log).conflicting > 0,
  )
  if (candidates.length <= 1) return candidates[0]?.id

  const copy = new World({ ...setup, script: setup.script.slice(0, interventionCount) })
  copy.restore(world.snapshot())
  let first: ServerId | undefined
  copy.observer = {
    fact(fact) {
      if (fact.kind === 'EntriesErased' && fact.leader === leader) first = fact.server
    },
  }
  for (let i = 0; i < MAX_FORECAST_EVENTS && first === undefined; i++) if (!copy.advance()) break
  return first
}
