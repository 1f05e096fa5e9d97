import { describeFact } from '../../content/narration/facts/describe-fact.ts'
import { describeViolation } from '../../content/narration/safety/safety.ts'
import { toPlainText } from '../../content/narration/sentence.ts'
import type { Micros } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { pausePlayback, startPlayback, stepByEvent } from '../../services/actions/navigate.ts'
import { getTourStore, isAtTourStep } from '../../services/tour/tour.ts'

/** Posts a message to the embedding page. docs/embed.md lists the message types. */
type Tell = (what: string, about?: Readonly<Record<string, unknown>>) => void

/** After a long seek, only this many of the most recent events are posted. */
const MOST_EVENTS = 200

/**
 * Posts a run's events, playback changes and tour steps to the embedding page. Returns an unsubscribe
 * function.
 */
export function report(run: Run, tell: Tell): () => void {
  const tour = getTourStore(run)
  let isReady = false
  let lastStop = -1
  const tellStop = () => {
    const now = tour.getState()
    const stop = isAtTourStep(run, now) ? now.index : -1
    if (stop !== lastStop && stop >= 0) tell('stop', { number: stop + 1, of: now.entries.length })
    lastStop = stop
  }
  const follow = ({ frame, scenario, playing }: RunState, before: Pick<RunState, 'frame' | 'playing'>) => {
    if (frame === null) return
    if (!isReady)
      tell('ready', { name: scenario.name, servers: scenario.servers, stops: scenario.stops.length })
    if (isReady && frame !== before.frame) tellEvents(run, frame, before.frame, tell)
    isReady = true
    if (playing !== before.playing) tell(playing ? 'playing' : 'paused', { ms: run.player.now / 1000 })
    tellStop()
  }
  const stops = [run.state.subscribe(follow), tour.subscribe(tellStop)]
  follow(run.state.getState(), { frame: null, playing: run.state.getState().playing })
  return () => {
    for (const stop of stops) stop()
  }
}

function tellEvents({ records }: Run, frame: Frame, before: Frame | null, say: Tell): void {
  if (before === null || before.epoch !== frame.epoch || frame.events <= before.events) return
  const facts = records.facts.slice(records.factsUpTo(before.events), records.factsUpTo(frame.events))
  for (const { at, fact } of facts.slice(-MOST_EVENTS)) {
    const sentence = describeFact(fact)
    say('event', {
      ms: at / 1000,
      who: sentence.subject,
      sentence: toPlainText(sentence),
      section: sentence.rule,
    })
  }
  if (frame.violation !== null)
    say('violation', { ms: frame.at / 1000, sentence: describeViolation(frame.violation)[0] })
  if (frame.end !== null && before.end === null) say('ended', { ms: frame.end.at / 1000 })
}

/** Executes a command from the embedding page. Returns an error message, or `null` on success. */
export function obey(run: Run, order: Readonly<Record<string, unknown>>, tell: Tell): string | null {
  switch (order['whitewater']) {
    case 'play':
      startPlayback(run)
      return null
    case 'pause':
      pausePlayback(run)
      return null
    case 'step':
      if (order['by'] !== 1 && order['by'] !== -1) return '“step” needs “by”: 1 or -1.'
      stepByEvent(run, order['by'])
      return null
    case 'seek': {
      const { ms } = order
      if (typeof ms !== 'number' || !(ms >= 0 && ms < Infinity)) return '“seek” needs “ms”: a time from 0 on.'
      pausePlayback(run)
      void run.player.seek({ kind: 'time', at: Math.floor(ms * 1000) as Micros, skip: null })
      return null
    }
    case 'state':
      tell('state', { ...stateOf(run), id: order['id'] })
      return null
    default:
      return `There is no “${order['whitewater']}”. Ask for load, play, pause, step, seek or state.`
  }
}

function stateOf(run: Run) {
  const { frame, playing } = run.state.getState()
  const servers = (frame?.servers ?? []).map(({ id, state, role, currentTerm, commitIndex, lastIndex }) => ({
    name: `S${id}`,
    state,
    role,
    term: currentTerm,
    entries: lastIndex,
    committed: commitIndex,
  }))
  return { ms: run.player.now / 1000, playing, servers }
}
