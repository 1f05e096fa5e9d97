// A leader commits an entry as soon as a majority has it, and may discard it at once. Under a steady workload, the
// slowest followers then need one snapshot after another, although nothing is wrong with them (§7).

import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Cluster, Explanation } from './problem.ts'
import { needsNoRemedy } from './remedies.ts'
import { getRoundTrip } from './timing.ts'

/**
 * The fewest snapshots that count as repeated. A returning follower may need two: one under way, and then the latest.
 */
const MIN_SNAPSHOTS = 3
/** How many facts back to look, which is several hundred commands. */
const MAX_LOOKBACK = 5000
/** The facts after which snapshots are counted afresh, because the earlier ones had another cause. */
const FRESH_STARTS: readonly FactKind[] = ['SettingsChanged', 'ServerRestarted', 'ServerResumed', 'Healed']
/** The numbers of entries that the advice can name. They are few, so that it does not change as snapshots grow. */
const RETAINED_COUNTS = [20, 50, 100, 200, 500, 1000]
/** How many times a follower's expected lag the retained entries should cover. */
const LAG_MARGIN = 2
const MICROS_PER_SECOND = 1_000_000

/** Explains why followers keep installing snapshots under a workload, or returns `null` if none does. */
export function describeRepeatedSnapshots(cluster: Cluster): Explanation | null {
  const { frame, facts, members, mostUpToDate: leader, isSound } = cluster
  if (!isSound) return null
  const installations = listOngoingInstallations(facts, frame).filter((fact) => fact.leader === leader.id)
  const keepsInstalling = ({ id, state }: ServerViewModel) =>
    state === 'up' && installations.filter(({ server }) => server === id).length >= MIN_SNAPSHOTS
  if (!members.some(keepsInstalling)) return null
  const values = { leader: leader.id }
  return {
    headline: stateClaim('keepsSendingSnapshots', values),
    findings: [stateClaim('discardsEntriesTooSoon', values)],
    remedy: suggestRetaining(cluster),
  }
}

/** Lists the recent installations of snapshots. Empty if they have since paused for longer than they went on. */
function listOngoingInstallations(facts: readonly FactRecord[], { time }: Frame) {
  const recent = facts.slice(-MAX_LOOKBACK)
  const installations = recent
    .slice(recent.findLastIndex(({ fact }) => FRESH_STARTS.includes(fact.kind)) + 1)
    .flatMap(({ fact, at }) => (fact.kind === 'SnapshotInstalled' ? { ...fact, at } : []))
  const [first, last] = [installations[0], installations.at(-1)]
  return first && last && time - last.at <= last.at - first.at ? installations : []
}

/**
 * Suggests retaining the entries that arrive while a snapshot is sent and the follower then catches up. Returns `null`
 * if no number is sure to be enough, because of another fault or because entries arrive faster than they can be sent.
 */
function suggestRetaining({ frame, mostUpToDate: leader }: Cluster): Claim | null {
  const { clientRate, maxEntries, snapshotChunk, retainedEntries } = frame.settings
  const entriesPerRoundTrip = (clientRate * getRoundTrip(frame)) / MICROS_PER_SECOND
  if (entriesPerRoundTrip >= maxEntries || !needsNoRemedy(frame)) return null
  const chunks = snapshotChunk === 0 ? 1 : Math.ceil((leader.snapshot?.bytes ?? 0) / snapshotChunk)
  const needed = LAG_MARGIN * (chunks + 1) * entriesPerRoundTrip
  const count = RETAINED_COUNTS.find((count) => count >= needed && count > retainedEntries)
  return count ? stateClaim('remediesToSettle', { remedies: [{ kind: 'retainEntries', count }] }) : null
}
