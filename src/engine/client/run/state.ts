import type { StoreApi } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import type { ServerId } from '#core/base/ids.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { Scenario, SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { InnerStage } from '#core/scenario/stages.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { RestKind } from '../playback/moment.ts'
import { getStepping, isPlaying, type PlaybackContext, type PlayerState } from '../playback/player-state.ts'
import { createEditHistory, type EditHistory } from './edit-history.ts'

/** The playback speeds that the user can choose, as multiples of the default speed, Auto. */
export const AUTO_RATES = [0.25, 0.5, 1, 2, 4] as const

/** The constant speeds that the user can choose instead, as fractions of real time. */
export const CONSTANT_RATES = [0.01, 0.05, 1] as const

/** The health of a run's worker. */
type RunStatus =
  | { readonly kind: 'starting' }
  | { readonly kind: 'ready' }
  /** The worker crashed or stopped responding. The scenario is intact, and `Run.restart` can recover. */
  | { readonly kind: 'failed'; readonly message: string }

/**
 * The active tool of the ring, which mostly decides what a click on a server does. `command` and `members` open an
 * input box, and `write` picks the followers that get an entry before the leader crashes.
 */
export type ClusterDiagramTool =
  'select' | 'crash' | 'timeout' | 'elect' | 'write' | 'partition' | 'command' | 'members'

/** The two ends of a network link. */
export type ServerPair = readonly [ServerId, ServerId]

/** The wall stands for all the links between the sides of a partition. */
export type LinkOrWall = ServerPair | 'wall'

/** What a run's `Player` publishes. Only its commands change that. */
interface PlaybackState {
  /** The displayed state of the cluster; `null` until the worker's first response. */
  readonly frame: Frame | null
  /** Set while the frame's last event has been shown only up to and including this stage. */
  readonly stage: InnerStage | undefined
  /** How far an unfinished seek has simulated, in µs and in events, or `null` if none has reported progress. */
  readonly seekProgress: Pick<Frame, 'time' | 'eventCount'> | null
  readonly playing: boolean
  /** What the ‹ or › button leads to, while playback heads there or is paused there. Otherwise `null`. */
  readonly stepping: RestKind | null
  /** The place that playing and stepping do not pass, if any. */
  readonly limit: Bookmark | null
}

/** A run's store, as all but its player see it. */
export interface RunStore extends Omit<StoreApi<RunState>, 'setState'> {
  setState(
    changes: Partial<Omit<RunState, keyof PlaybackState>> & { [Key in keyof PlaybackState]?: never },
  ): void
}

/** The observable state of a `Run`: its scenario and edit history, the displayed frame, playback and selection. */
export interface RunState extends EditHistory, PlaybackState {
  readonly status: RunStatus
  /** The number of restarts after a failure. Views remount when it changes. */
  readonly restartCount: number
  /** Whether the scenario was edited since it was opened. */
  readonly isEdited: boolean
  /** Goes up whenever another scenario is opened. */
  readonly openCount: number
  /** Whether time stands still because the user is dragging or choosing. Unlike a pause, this interrupts nothing. See `freezeTime`. */
  readonly isFrozen: boolean
  /** Whether the user has changed the network with a drag, and so needs no suggestion to try that. */
  readonly hasDraggedNetwork: boolean
  /** The playback speed, as a multiple of Auto speed. See `AUTO_RATES`. */
  readonly autoRate: number
  /**
   * If set, free play runs at this fraction of real time instead, and waits for nothing. Steps, lessons, a link's walkthrough and
   * comparisons still use Auto speed. See `CONSTANT_RATES`.
   */
  readonly constantRate: number | null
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
  /** The servers that the user has picked with the tool `write`, in ID order. */
  readonly draftRecipients: readonly ServerId[]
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
  limit: null,
  autoRate: 1,
  constantRate: null,
  selection: null,
  selectedLink: null,
  selectedSite: null,
  tool: 'select',
  draftPartition: [],
  draftRecipients: [],
  replayMismatchWarning: null,
  breakpoints: [],
  ruleStop: null,
})

/** Returns what to change in a run's store after a transition of its player, or `null` if there is nothing. */
export function listPlaybackChanges(
  stored: RunState,
  before: PlayerState,
  after: PlayerState,
  context: PlaybackContext,
): Partial<RunState> | null {
  const { shown, request, limit } = after
  const frame = shown?.wholeFrame ?? null
  const playing = isPlaying(after, context)
  const hasMoved = playing || (request !== null && request.target !== before.request?.target)
  const isNewFrame = frame !== null && frame !== stored.frame
  const breakpoint = isNewFrame && frame.breakpoint && { rule: frame.breakpoint, event: frame.eventCount - 1 }
  const next: Partial<RunState> = {
    frame,
    stage: shown?.position.stage,
    seekProgress: request?.progress ?? null,
    playing,
    stepping: getStepping(after, context),
    limit: limit?.bookmark ?? null,
    ...(hasMoved && { ruleStop: null }),
    ...(breakpoint && { ruleStop: { ...breakpoint, isBreakpoint: true } }),
    ...(isNewFrame && { status: { kind: 'ready' } }),
  }
  return shallow({ ...stored, ...next }, stored) ? null : next
}

/** Whether the script goes on after the displayed frame. Acting on the cluster would replace that part. */
export const hasInterventionsAhead = ({ frame, scenario }: RunState): boolean =>
  (frame?.interventionCount ?? 0) < scenario.script.length

/** Returns the ID of the selected server, or `null` if a message or nothing is selected. */
export const findSelectedServer = ({ selection }: Pick<RunState, 'selection'>): ServerId | null =>
  selection?.kind === 'server' ? selection.server : null
