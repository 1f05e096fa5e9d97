// How a link introduces its moment: with a title and a note from its sender, and by playing up to that moment.

import { createStore } from 'zustand/vanilla'
import { type Micros, millis } from '#core/base/ids.ts'
import type { Scenario, ScenarioViewState } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { beforeEventsAt, toRunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { AUTO_RATES } from '#engine/client/run/state.ts'
import { autoplay } from '../actions/playback.ts'

/** What the link that opened a scenario has to say about it. */
export interface LinkIntroduction {
  readonly title: string
  readonly note: string
  /** The stretch that leads up to the shared moment, or `null` if the link opens at that moment. */
  readonly leadIn: { readonly from: ScenarioViewState; readonly to: ScenarioViewState } | null
}

/** Returns the introduction of a decoded link. Its texts are empty if the link has none. */
export function getLinkIntroduction(link: { readonly scenario: Scenario } & LinkOptions): LinkIntroduction {
  const { scenario, title = '', note = '', leadIn = 0 } = link
  const to = scenario.view
  const at = Math.max(0, to.at - leadIn) as Micros
  return { title, note, leadIn: at < to.at ? { from: { ...to, ...beforeEventsAt(at) }, to } : null }
}

interface IntroductionState {
  readonly introduction: LinkIntroduction | null
  /** The shared moment, if something happened before it. The link's walkthrough is the run from its start up to there. */
  readonly walkthroughEnd: ScenarioViewState | null
}

/** Returns the store with the introduction to show beside a run. Opening another scenario empties it. */
export const getLinkIntroductionStore = memoizePerRun((run) => {
  const store = createStore<IntroductionState>(() => ({ introduction: null, walkthroughEnd: null }))
  run.state.subscribe(({ scenario }, before) => {
    if (scenario.view !== before.scenario.view) store.setState(store.getInitialState())
  })
  return store
})

/** Shows a link's title and note, if it has either. Pass `null` to dismiss them. */
export function showLinkIntroduction(run: Run, introduction: LinkIntroduction | null): void {
  const hasText = introduction !== null && (introduction.title !== '' || introduction.note !== '')
  getLinkIntroductionStore(run).setState({ introduction: hasText ? introduction : null })
}

/**
 * How far `offerWalkthrough` simulates to find a first key event. The link's moment may be days away, and the recipient may
 * just have stopped the simulation from going there.
 */
const KEY_EVENT_SEARCH_LIMIT = millis(60_000)

/** Offers the walkthrough up to a link's moment once the run is displayed, unless no key event comes before that moment. */
export async function offerWalkthrough(run: Run, moment: ScenarioViewState): Promise<void> {
  const { player, records, state } = run
  const { view } = state.getState().scenario
  const isReplaced = () => state.getState().scenario.view !== view
  const hasKeyEvent = () => {
    const firstAt = player.schedule.keyEventGroups[0]?.at ?? Infinity
    return records.evicted.facts > 0 || firstAt < moment.at || (firstAt === moment.at && moment.skip !== 0)
  }
  if (moment.at === 0) return
  await player.settled()
  // After a reload, or with a lead-in, the displayed position can lie before the first key event.
  const searchEnd = Math.min(moment.at, KEY_EVENT_SEARCH_LIMIT) as Micros
  if (!hasKeyEvent()) await run.simulateTo(searchEnd, () => isReplaced() || hasKeyEvent())
  if (!isReplaced() && hasKeyEvent()) getLinkIntroductionStore(run).setState({ walkthroughEnd: moment })
}

/** Returns the moment up to which the open link's walkthrough can be played, or `null`. An edit may have changed the walkthrough. */
export const findWalkthroughEnd = (run: Run): ScenarioViewState | null =>
  run.state.getState().undoable.length > 0 ? null : getLinkIntroductionStore(run).getState().walkthroughEnd

/** Switches to the sender's multiple of Auto speed, if the link has one that the Speed menu offers. */
export function adoptLinkSpeed(run: Run, link: LinkOptions): void {
  const autoRate = AUTO_RATES.find((rate) => rate === link.autoRate)
  if (autoRate !== undefined) run.state.setState({ autoRate })
}

/** Plays up to a link's moment and pauses there. With reduced motion or `startsPaused`, it waits for Play. */
export function playUpToSharedMoment(
  run: Run,
  moment: ScenarioViewState,
  { startsPaused = false } = {},
): void {
  void run.player.playTo(toRunPosition(moment), { hurriesWhenQuiet: true })
  autoplay(run, !startsPaused)
}

/** Plays a link's lead-in once more. */
export async function replayLeadIn(
  run: Run,
  { from, to }: NonNullable<LinkIntroduction['leadIn']>,
): Promise<void> {
  await run.player.seek(toRunPosition(from))
  await run.player.playTo(toRunPosition(to), { hurriesWhenQuiet: true })
}
