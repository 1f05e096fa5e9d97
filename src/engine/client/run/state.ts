import type { InnerStage } from '#analysis/episodes/stages.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Scenario, SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { createEditHistory, type EditHistory } from './edit-history.ts'

/** The playback speeds that the user can choose, as multiples of the default speed, Auto. */
export const AUTO_RATES = [0.25, 0.5, 1, 2, 4] as const

/** The health of a run's worker. */
type RunStatus =
  | { readonly kind: 'starting' }
  | { readonly kind: 'ready' }
  /** The worker crashed or stopped responding. The scenario is intact, and `Run.restart` can recover. */
  | { readonly kind: 'failed'; readonly message: string }

/**
 * The active tool of the ring, which mostly decides what a click on a server does. `command` and `members` open an
 * input box.
 */
export type ClusterDiagramTool = 'select' | 'crash' | 'timeout' | 'partition' | 'command' | 'members'

/** The two ends of a network link. */
export type ServerPair = readonly [ServerId, ServerId]

/** The wall stands for all the links between the sides of a partition. */
export type LinkOrWall = ServerPair | 'wall'

/** The observable state of a `Run`: its scenario and edit history, the displayed frame, playback and selection. */
export interface RunState extends EditHistory {
  readonly status: RunStatus
  /** The number of restarts after a failure. Views remount when it changes. */
  readonly restartCount: number
  /** Whether the scenario was edited since it was opened. */
  readonly isEdited: boolean
  /** Goes up whenever another scenario is opened. */
  readonly openCount: number
  /** The displayed state of the cluster; `null` until the worker's first response. */
  readonly frame: Frame | null
  /** Set while the frame's last event has been shown only up to and including this stage. */
  readonly stage: InnerStage | undefined
  /** How far an unfinished seek has simulated, in µs and in events, or `null` if none has reported progress. */
  readonly seekProgress: Pick<Frame, 'time' | 'eventCount'> | null
  readonly playing: boolean
  /** Whether time stands still because the user is holding something. Unlike a pause, this interrupts nothing. */
  readonly isFrozen: boolean
  /** Whether the user has changed the network with a drag, and so needs no suggestion to try that. */
  readonly hasDraggedNetwork: boolean
  /** What the ‹ or › button leads to, while playback heads there or is paused there. Otherwise `null`. */
  readonly stepping: RestKind | null
  /** The playback speed, as a multiple of Auto speed. See `AUTO_RATES`. */
  readonly autoRate: number
  readonly selection: SelectedServerOrMessage | null
  /** The link or wall that the user last clicked. It is not saved, and `selection` takes precedence over it. */
  readonly selectedLink: LinkOrWall | null
  /** The name of the site that the user last clicked. Like `selectedLink`, it is not saved. */
  readonly selectedSite: string | null
  readonly tool: ClusterDiagramTool
  /**
   * The network partition that the user is setting up but has not applied: each server's group number,
   * indexed by ID − 1.
   */
  readonly draftPartition: readonly number[]
  /**
   * A warning that the run may differ from what its author saw, or `null`: its engine version is older, its
   * state hash differs, or its link names a lesson step that does not exist.
   */
  readonly replayMismatchWarning: string | null
  /** The rules at which playback pauses when they take effect. */
  readonly breakpoints: readonly RuleId[]
  /**
   * The rule that playback stopped for, by a breakpoint or a jump, and the index of the event in which it
   * took effect. Reset to `null` as soon as playback moves.
   */
  readonly ruleStop: { readonly rule: RuleId; readonly event: number; readonly isBreakpoint: boolean } | null
}

/** Returns the state of a run whose worker has not responded yet. */
export const createInitialRunState = (scenario: Scenario): RunState => ({
  ...createEditHistory(scenario),
  status: { kind: 'starting' },
  restartCount: 0,
  isEdited: false,
  openCount: 0,
  frame: null,
  stage: undefined,
  seekProgress: null,
  playing: true,
  isFrozen: false,
  hasDraggedNetwork: false,
  stepping: null,
  autoRate: 1,
  selection: null,
  selectedLink: null,
  selectedSite: null,
  tool: 'select',
  draftPartition: [],
  replayMismatchWarning: null,
  breakpoints: [],
  ruleStop: null,
})

/** Whether the script goes on after the displayed frame. Acting on the cluster would replace that part. */
export const hasInterventionsAhead = ({ frame, scenario }: RunState): boolean =>
  (frame?.interventionCount ?? 0) < scenario.script.length

/** What playback shows at a rest. */
export type RestKind =
  /** A beat, such as a round of votes. */
  | 'beat'
  /** A problem that will not go away by itself, such as the lack of a majority. */
  | 'stuck'
  /** One round of heartbeats, when nothing else will happen. */
  | 'heartbeats'

/** Returns the ID of the selected server, or `null` if a message or nothing is selected. */
export const findSelectedServer = ({ selection }: Pick<RunState, 'selection'>): ServerId | null =>
  selection?.kind === 'server' ? selection.server : null
