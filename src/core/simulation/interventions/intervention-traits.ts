// Classifies interventions for the rest of the app: what each kind can do, and whether a script has broken Raft's
// assumptions. The table is exhaustive, so a new kind does not compile until it has been classified.

import { SAFETY_BUG_IDS } from '../../bugs/bugs.ts'
import type { Host } from '../cluster/host.ts'
import { getInitialSettingsChanges, type Intervention, type SimulationConfig } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'

/** A harmful or notable change that an intervention can make. The *Why?* feature uses these to find likely causes. */
export type InterventionEffect =
  | 'crash'
  | 'restart'
  | 'pause'
  /** A server loses log entries, its vote or its term. */
  | 'dataLoss'
  | 'linkCut'
  /** The latency or loss rate of a link changes. */
  | 'linkSettings'
  | 'diskLatency'
  | 'clockRate'
  /** The heartbeat interval or the range of election timeouts changes. */
  | 'timerSettings'
  | 'voters'
  /** A variable, a log, a timer or a message is overwritten. */
  | 'edit'

/** The traits of one kind of intervention. */
export interface InterventionTraits {
  readonly effects: readonly InterventionEffect[]
  /**
   * `fault` disturbs the cluster, as a crash, a partition or a membership change does. `harmless` repairs a fault,
   * acts as or moves a client, or affects only a single message or timer. It does not mean safe: see `assumptions`.
   */
  readonly impact: 'fault' | 'harmless'
  /** Whether Raft's guarantees survive it. With `depends`, the values and the state at that moment decide. */
  readonly assumptions: 'kept' | 'broken' | 'depends'
  /**
   * Whether it makes a lasting change to servers that it names, such as a slow clock or a cut or restored link. When a
   * script is adapted to another run, a server must keep its identity between two such changes. `Heal` and
   * `DisconnectSite` name no server, so they do not count. Neither do crashes and pauses.
   */
  readonly isLasting: boolean
  /** The priority of its label on the timeline. When space is short, `major` comes first and `command` last. */
  readonly mark: 'major' | 'normal' | 'command'
}

const HARMLESS = { impact: 'harmless', assumptions: 'kept', isLasting: false, mark: 'normal' } as const
const FAULT = { ...HARMLESS, impact: 'fault' } as const
const LASTING_FAULT = { ...FAULT, isLasting: true } as const
const STORAGE_FAULT = { ...FAULT, assumptions: 'broken', mark: 'major' } as const
const EDIT = { ...FAULT, assumptions: 'depends', mark: 'major', effects: ['edit'] } as const

/** The traits of every kind of intervention. */
export const INTERVENTION_TRAITS: Readonly<Record<Intervention['kind'], InterventionTraits>> = {
  Crash: { ...FAULT, effects: ['crash', 'dataLoss'] },
  Restart: { ...HARMLESS, effects: ['restart'] },
  // Restarts a server without its vote or its whole disk.
  RestartWithout: { ...STORAGE_FAULT, effects: ['restart', 'dataLoss'] },
  RestartWithoutTail: { ...STORAGE_FAULT, effects: ['restart', 'dataLoss'] },
  Pause: { ...FAULT, effects: ['pause'] },
  Resume: { ...HARMLESS, effects: [] },
  TimeOut: { ...HARMLESS, effects: [] },
  Heartbeat: { ...HARMLESS, effects: [] },
  Retry: { ...HARMLESS, effects: [] },
  Transfer: { ...FAULT, effects: [] },
  SetClock: { ...LASTING_FAULT, effects: ['clockRate'] },
  SetDisk: { ...LASTING_FAULT, effects: ['diskLatency'] },
  StallDisk: { ...FAULT, effects: [] },
  // A new server's links are cut if it starts in a disconnected site.
  ChangeMembers: { ...FAULT, effects: ['voters', 'linkCut'] },
  AddLearner: { ...FAULT, effects: ['linkCut'] },
  PromoteLearner: { ...FAULT, effects: ['voters'] },
  // An operator's repair after the loss of a majority. It bypasses Raft's rules for membership changes.
  ForceConfiguration: { ...HARMLESS, assumptions: 'broken', effects: ['voters'] },
  Partition: { ...LASTING_FAULT, effects: ['linkCut'] },
  Isolate: { ...LASTING_FAULT, effects: ['linkCut'] },
  Cut: { ...LASTING_FAULT, effects: ['linkCut'] },
  // `Mend` restores one link, and `Heal` restores all of them.
  Mend: { ...HARMLESS, isLasting: true, effects: [] },
  Heal: { ...HARMLESS, effects: [] },
  Command: { ...HARMLESS, mark: 'command', effects: [] },
  ClientTimeOut: { ...HARMLESS, effects: [] },
  Drop: { ...HARMLESS, effects: [] },
  Delay: { ...HARMLESS, effects: [] },
  Expedite: { ...HARMLESS, effects: [] },
  Duplicate: { ...HARMLESS, effects: [] },
  Deliver: { ...HARMLESS, effects: [] },
  // A change of the cluster's settings.
  Change: { ...FAULT, assumptions: 'depends', effects: ['linkSettings', 'diskLatency', 'timerSettings'] },
  SetLink: { ...LASTING_FAULT, effects: ['linkSettings'] },
  SetSites: { ...LASTING_FAULT, effects: ['linkSettings'] },
  MoveServer: { ...LASTING_FAULT, effects: ['linkSettings', 'linkCut'] },
  SetSiteLatency: { ...FAULT, effects: ['linkSettings'] },
  CrashSite: { ...FAULT, effects: ['crash', 'dataLoss'] },
  RestartSite: { ...HARMLESS, effects: ['restart'] },
  DisconnectSite: { ...FAULT, effects: ['linkCut'] },
  ReconnectSite: { ...HARMLESS, effects: [] },
  // A client that moves may no longer reach some servers.
  PlaceClient: { ...HARMLESS, effects: ['linkCut'] },
  SetVariable: EDIT,
  SetLog: { ...EDIT, effects: ['edit', 'dataLoss', 'voters'] },
  SetTimer: EDIT,
  SetMessageField: EDIT,
  SetMessageEntries: EDIT,
}

/** Whether an intervention of this kind can have the given effect. */
export const canHaveEffect = ({ kind }: Intervention, effect: InterventionEffect): boolean =>
  INTERVENTION_TRAITS[kind].effects.includes(effect)

/** Whether an intervention disturbs the cluster, as a crash, a partition or a membership change does. */
export const isFault = ({ kind }: Intervention): boolean => INTERVENTION_TRAITS[kind].impact === 'fault'

/**
 * Whether Raft's invariants may have failed because of an injected bug, unsafe membership setting, forced
 * reconfiguration, storage fault or edit. Unsafe local reads do not count, because they change no state.
 * Whether Raft tolerates an edit depends on the state in which it was made, so without `hosts` every edit counts.
 */
export function hasBrokenRaftAssumptions({
  setup,
  interventionCount,
  hosts,
}: RunProgress & {
  /** The hosts after `interventionCount` interventions. */
  readonly hosts?: readonly Host[]
}): boolean {
  if (hasHadUnsafeSetting({ setup, interventionCount })) return true
  return setup.script.slice(0, interventionCount).some(({ act }) => {
    const { assumptions } = INTERVENTION_TRAITS[act.kind]
    if (assumptions === 'kept') return false
    // Changes of settings were checked above.
    if ('settings' in act) return false
    if (assumptions === 'broken') return true
    // What remains is an edit, which overwrites part of the state.
    return hosts === undefined || hasUnsafeEdit({ hosts })
  })
}

/** A run, and how many of its interventions have been executed. */
interface RunProgress {
  readonly setup: SimulationConfig
  readonly interventionCount: number
}

/**
 * Whether a bug or another setting has put Raft's invariants at risk so far. The damage may outlast the
 * setting, so turning it off does not restore the guarantees.
 */
export const hasHadUnsafeSetting = (run: RunProgress): boolean =>
  listSettingsSoFar(run).some(hasUnsafeSetting)

/** Lists the settings that a run has had, starting with the initial ones. */
export function listSettingsSoFar({ setup, interventionCount }: RunProgress): Settings[] {
  const executed = setup.script.slice(0, interventionCount)
  // A value that is replaced at time 0 was never in effect.
  let settings = { ...setup.settings, ...getInitialSettingsChanges(executed) }
  const all = [settings]
  for (const { act } of executed) {
    if (act.kind !== 'Change') continue
    settings = { ...settings, ...act.settings }
    all.push(settings)
  }
  return all
}

/** Whether the user has overwritten any state so far in a way that Raft does not tolerate. */
export const hasUnsafeEdit = ({ hosts }: { readonly hosts: readonly Host[] }): boolean =>
  hosts.some(({ unsafeEditCount }) => unsafeEditCount > 0)

const hasUnsafeSetting = (settings: Settings): boolean =>
  SAFETY_BUG_IDS.some((rule) => settings[rule]) ||
  settings.replyBeforeFsync ||
  settings.membership === 'jump' ||
  // A single-server change is safe only after the leader has committed an entry of its own term. Joint consensus does
  // not need that rule, because every election needs a majority of the old members.
  (settings.membership === 'single' && !settings.changeAfterOwnEntry)
