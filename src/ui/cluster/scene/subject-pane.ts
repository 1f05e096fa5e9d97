import { isRepairStage } from '#analysis/episodes/stages.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { KeyEventGroup } from '#engine/client/schedule/key-event-groups.ts'
import {
  ELECTION_TOPICS,
  isUserCommandMilestone,
  type KeyEventTopic,
} from '#engine/client/schedule/key-event-topics.ts'
import type { PlaybackPosition } from '#engine/client/schedule/playback-position.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'

/** One of the two pictures of a cluster. */
export type PicturePane = 'ring' | 'logs'

/** How many routine captions in a row must be about a pane before it gets the space. */
const ROUTINE_STREAK = 3

const REPAIR_TOPICS: readonly KeyEventTopic[] = ['appendRefused', 'catchUp', 'snapshotInstalled']
const COMMAND_TOPICS: readonly KeyEventTopic[] = ['append', 'commit', 'commitHeld']
const LOG_CHANGES: readonly FactKind[] = ['EntriesErased', 'LogEdited', 'LogTailLost', 'StorageLost']
/** Reconnecting calls for neither pane. What matters is what it leads to, which is often a repair. */
const DISCONNECTIONS: readonly FactKind[] = ['Partitioned', 'Isolated', 'LinkCut', 'SiteDisconnected']

/**
 * Returns the pane that best shows the run at a position: the logs after a command or a log repair, and the ring after
 * an election or a cut in the network. That pane gets the space on a small screen, which cannot show both at full size.
 *
 * Commands that the user did not send and repeated elections are *routine*. Their captions can come between any
 * others, so they switch the pane only after several in a row.
 * @param since Ignores what happened before this simulated time, in µs.
 * @returns `null` if nothing has called for either pane yet.
 */
export function findSubjectPane(
  schedule: PlaybackSchedule,
  position: PlaybackPosition,
  since = 0,
): PicturePane | null {
  let streakPane: PicturePane | null = null
  let streak = 0
  // Go back through the groups, starting with the latest one up to the position.
  for (let i = schedule.countGroupsUpTo(position) - 1; i >= 0; i--) {
    const group = schedule.keyEventGroups[i] as KeyEventGroup
    if (group.at < since) break
    const need = findNeededPane(group)
    if (need === null) continue
    streak = need.pane === streakPane ? streak + 1 : 1
    streakPane = need.pane
    if (!need.isRoutine || streak === ROUTINE_STREAK) return need.pane
  }
  return null
}

/** Returns the pane that shows a group of key events, or `null` if either will do, as for a client's reply. */
function findNeededPane(group: KeyEventGroup): { pane: PicturePane; isRoutine?: boolean } | null {
  const { topic, kind, stage, event: firstEvent } = group
  // A group gains events as the run is simulated further. Look only at its first, so that the result does not change.
  const firstEventHas = (matches: (fact: Fact) => boolean) =>
    group.facts.some(({ event, fact }) => event === firstEvent && matches(fact))
  if (DISCONNECTIONS.includes(kind) || firstEventHas(changesLeadership)) return { pane: 'ring' }
  if (ELECTION_TOPICS.includes(topic)) return { pane: 'ring', isRoutine: true }
  const isRepair = REPAIR_TOPICS.includes(topic) || (stage !== undefined && isRepairStage(stage))
  if (isRepair || firstEventHas((fact) => LOG_CHANGES.includes(fact.kind))) return { pane: 'logs' }
  if (stage !== undefined || COMMAND_TOPICS.includes(topic)) {
    // A milestone is a point in a command's progress, such as being appended or committed.
    const isAboutUserCommand = firstEventHas(isUserCommandMilestone)
    return { pane: 'logs', isRoutine: !isAboutUserCommand }
  }
  return null
}

/** Whether a leader crashes, a server starts an election that is not a retry, or a candidate wins. */
const changesLeadership = (fact: Fact): boolean =>
  (fact.kind === 'ServerCrashed' && fact.wasLeader) ||
  (fact.kind === 'BecameCandidate' && !fact.isRepeat) ||
  fact.kind === 'BecameLeader'
