import type { Claim } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { PlaybackMoment, RestKind } from '#engine/client/playback/moment.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { stepPlayback } from '#services/actions/playback.ts'
import { NO_SUBJECT, type PictureSubject, toRestCaption } from '#ui/pictures/common/subject.ts'
import { chooseCaption } from '../caption-text.ts'
import { type CaptionSubject, findCaptionSubject } from '../subject/caption-subject.ts'

/** What the user sees where a step rests. */
export interface SeenRest {
  readonly kind: RestKind
  readonly moment: PlaybackMoment
  /** `null` before the first beat. */
  readonly caption: CaptionSubject | null
  readonly claims: readonly Claim[]
  /** What the pictures are about. */
  readonly subject: PictureSubject
}

/** A user who presses the step buttons of a paused run, without a browser and without the animations. */
export class Stepper {
  readonly run: Run

  /** Opens a run at its start, or at its view if it has one. */
  static async open(setup: SimulationConfig | Scenario, selected?: number): Promise<Stepper> {
    const run = new Run({ ...FRESH_SCENARIO, ...setup })
    const selection =
      selected === undefined ? null : ({ kind: 'server', server: serverId(selected) } as const)
    run.player.pause()
    run.state.setState({ selection })
    run.player.setLogWindow({ first: 'head', columns: 64 })
    run.start(createDirectPort)
    await run.player.settled()
    return new Stepper(run)
  }

  private constructor(run: Run) {
    this.run = run
  }

  /** Presses a button up to `times` times, until the run is idle, has ended or is at its start. Returns the rests. */
  async press(direction: 1 | -1, times: number): Promise<SeenRest[]> {
    const rests: SeenRest[] = []
    while (rests.length < times) {
      await stepPlayback(this.run, direction)
      this.run.player.skipToDestination()
      const rest = await this.look()
      if (rest.kind === 'heartbeats' || rest.moment.frame.eventCount === 0) break
      rests.push(rest)
    }
    return rests
  }

  /** Waits for any seek or edit, and returns what is shown. */
  async look(): Promise<SeenRest> {
    const { player, state } = this.run
    await player.settled()
    const { stepping } = state.getState()
    const moment = player.getMoment() as PlaybackMoment
    const caption = findCaptionSubject(moment)
    return {
      kind: stepping ?? 'beat',
      moment,
      caption,
      claims: caption === null ? [] : chooseCaption(caption, moment).claims,
      subject: { ...NO_SUBJECT, caption: caption && toRestCaption(caption, moment) },
    }
  }
}
