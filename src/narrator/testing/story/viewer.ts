import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { InnerStage } from '#core/scenario/stages.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getWaitingActionsStore, type QuickAction } from '#services/actions/waiting-actions.ts'
import { type BarButton, pressBarButton } from '#services/commands/bar-buttons.ts'
import { listOneClickButtons } from '#services/commands/testing/buttons.ts'
import { chooseCaption } from '../../caption-text.ts'
import { findCaptionSubject } from '../../subject/caption-subject.ts'

/** The time between two samples. It is longer once the cluster has not changed for `QUIET_MS`. */
const SAMPLE_INTERVAL_MS = { active: 200, quiet: 1000 } as const
const QUIET_MS = 10_000
/** How long the cluster must stay unchanged for a viewing to end. */
const REST_MS = 55_000
const MAX_VIEWING_MS = 600_000

/** The caption at one moment. Times are milliseconds on the user's clock, which does not jump at an edit. */
export interface CaptionSample {
  readonly atMs: number
  /** The time until the next sample. */
  readonly durationMs: number
  /** The number of events that have happened. */
  readonly eventCount: number
  /** How many of them were the user's actions. */
  readonly actionCount?: number
  /** Set if the last of them has been shown only through this stage. */
  readonly stage?: InnerStage | undefined
  /** The headline and the detail. Empty before the first beat. */
  readonly claims: readonly Claim[]
  /** Whether this is the instant just before one of the user's actions takes effect. */
  readonly isInterrupted: boolean
  /** Whether a click is waiting, so that less is told. */
  readonly isWaiting?: boolean
}

/** A click that has had to wait, and when it took effect. */
export interface Wait {
  readonly action: QuickAction
  readonly fromMs: number
  toMs: number
}

/** What a user saw, and the scenario that their actions made. */
export interface Viewing {
  readonly scenario: Scenario
  readonly samples: readonly CaptionSample[]
}

/** A user who watches the first screen at Auto speed and presses the bar's buttons, without a browser. */
export class Viewer {
  readonly run: Run
  readonly waits: Wait[] = []
  private readonly samples: CaptionSample[] = []
  private nowMs = 0

  static async open(servers: number, seed = FRESH_SCENARIO.seed): Promise<Viewer> {
    const viewer = new Viewer({ ...FRESH_SCENARIO, servers, seed })
    await viewer.settle()
    return viewer
  }

  private constructor(scenario: Scenario) {
    this.run = new Run(scenario)
    this.run.start(createDirectPort)
    this.run.state.subscribe((state, before) => {
      if (state.scenario === before.scenario) return
      const eventCount = before.frame?.eventCount ?? 0
      const claims = this.samples.at(-1)?.claims ?? []
      this.samples.push({ atMs: this.nowMs, durationMs: 0, eventCount, claims, isInterrupted: true })
    })
    getWaitingActionsStore(this.run).subscribe(({ actions }) => {
      const open = this.waits.filter(({ toMs }) => toMs === Infinity)
      // Of several clicks on one button, the earliest takes effect first.
      for (const action of actions) {
        const index = open.findLastIndex((wait) => wait.action === action)
        if (index === -1) this.waits.push({ action, fromMs: this.nowMs, toMs: Infinity })
        else open.splice(index, 1)
      }
      for (const wait of open) wait.toMs = this.nowMs
    })
  }

  listButtons(): readonly BarButton[] {
    return listOneClickButtons(this.moment.frame, this.run.state.getState().scenario)
  }

  async press(button: BarButton): Promise<void> {
    pressBarButton(this.run, button)
    await this.settle()
  }

  async watch(durationMs: number): Promise<void> {
    const endMs = this.nowMs + durationMs
    while (this.nowMs < endMs) await this.sample(Math.min(SAMPLE_INTERVAL_MS.active, endMs - this.nowMs))
  }

  get isClickWaiting(): boolean {
    return getWaitingActionsStore(this.run).getState().actions.length > 0
  }

  /** What has been seen so far. */
  get viewing(): Viewing {
    return { scenario: this.run.state.getState().scenario, samples: this.samples }
  }

  /** Plays until nothing has changed for `REST_MS`. Throws if the cluster never comes to rest. */
  async watchUntilRest(): Promise<Viewing> {
    let latest = { summary: '', atMs: this.nowMs }
    while (this.nowMs - latest.atMs < REST_MS) {
      if (this.nowMs > MAX_VIEWING_MS) throw new Error('the cluster does not come to rest')
      await this.sample(SAMPLE_INTERVAL_MS[this.nowMs - latest.atMs < QUIET_MS ? 'active' : 'quiet'])
      const summary = summarizeProgress(this.moment.frame)
      if (summary !== latest.summary) latest = { summary, atMs: this.nowMs }
    }
    return this.viewing
  }

  /** What is on screen. */
  get moment(): PlaybackMoment {
    return this.run.player.getMoment() as PlaybackMoment
  }

  /** Records the caption, and plays on for `durationMs`. */
  private async sample(durationMs: number): Promise<void> {
    const { player } = this.run
    const { eventCount } = this.moment.frame
    this.samples.push({
      atMs: this.nowMs,
      durationMs,
      eventCount,
      actionCount: this.moment.frame.interventionCount,
      stage: this.moment.position.stage,
      claims: readCaption(this.moment),
      isInterrupted: false,
      isWaiting: this.isClickWaiting,
    })
    this.nowMs += durationMs
    player.tick(durationMs)
    await this.settle()
  }

  /** Waits for the current seek, and for those of the waiting actions that its frame sets off. */
  private async settle(): Promise<void> {
    const { player } = this.run
    do await player.settled()
    while (player.isSeeking())
  }
}

/** Returns the sentences that the page shows at a moment of playing. */
export function readCaption(moment: PlaybackMoment): readonly Claim[] {
  const subject = findCaptionSubject(moment)
  return subject === null ? [] : chooseCaption(subject, moment).claims
}

/** Returns a text that changes as long as a cluster is not at rest. A minority's elections never end, so they do not count. */
function summarizeProgress(frame: Frame): string {
  const servers = frame.servers.map((server) => [
    server.lastIndex,
    server.lastTerm,
    server.commitIndex,
    canServerReachQuorum(frame, server) && [server.role, server.currentTerm],
  ])
  return JSON.stringify([frame.interventionCount, frame.clients[0]?.done.length, servers])
}
