// The embed's side of its `postMessage` API (docs/embed.md). The host page sends commands such as `play`, and the embed
// reports events such as `ready`. Every message has its type in the field `whitewater`. Messages give simulated time in
// milliseconds, while the simulation counts microseconds.

import { listViolations } from '#analysis/queries/safety.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { describeSafetyViolation } from '#content/narration/safety/safety.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { formatNodeName, type Micros } from '#core/base/ids.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { timestampCodec } from '#core/scenario/intervention-codec.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  pausePlayback,
  resumePlayback,
  stepPlaybackByEvent,
  waitForQueuedMoves,
} from '#services/actions/playback.ts'
import { getLessonStore, isAtStep } from '#services/lesson-player/lesson-state.ts'
import { OPAQUE_ORIGIN } from './options.ts'

/** A command from the host page, such as `{ whitewater: 'play' }`. */
export type HostCommand = Readonly<Record<string, unknown>> & { readonly whitewater: unknown }

/** A `postMessage` connection from the iframe to the page that embeds it. */
interface HostPageConnection {
  readonly post: PostToHost
  /** Subscribes to the host page's commands. Returns an unsubscribe function. */
  readonly onCommand: (listener: (command: HostCommand) => void) => () => void
}

/**
 * Connects to the parent window, exchanging messages only with `origin`. Returns `null` outside an iframe or
 * if the origin is missing.
 */
export function connectToHostPage(origin: string | null): HostPageConnection | null {
  if (window.parent === window || origin === null) return null
  const { parent } = window
  return {
    post(type, payload = {}) {
      parent.postMessage({ ...payload, whitewater: type }, origin === OPAQUE_ORIGIN ? '*' : origin)
    },
    onCommand(listener) {
      const onMessage = ({ source, origin: senderOrigin, data }: MessageEvent<unknown>) => {
        if (source === parent && senderOrigin === origin && isHostCommand(data)) listener(data)
      }
      addEventListener('message', onMessage)
      return () => removeEventListener('message', onMessage)
    },
  }
}

const isHostCommand = (data: unknown): data is HostCommand =>
  typeof data === 'object' && data !== null && 'whitewater' in data

/** Posts a message to the host page. docs/embed.md lists the message types. */
export type PostToHost = (type: string, payload?: Readonly<Record<string, unknown>>) => void

/** The maximum number of events posted to the host page per update. Older ones are skipped. */
const MAX_POSTED_EVENTS = 200

/**
 * Keeps the host page informed about a run. Posts `ready` with the first frame, and after that the run's events,
 * `playing` or `paused`, and `step` on arriving at a step of the lesson. Returns an unsubscribe function.
 */
export function forwardEventsToHostPage(run: Run, post: PostToHost): () => void {
  const store = getLessonStore(run)
  let isReady = false
  /** The step that playback was at when last checked, or `null` if it was not at a step. */
  let lastStepIndex: number | null = null
  const postStep = () => {
    // A step without a cluster is reached before the first frame, but `ready` must be posted first.
    if (!isReady) return
    const state = store.getState()
    // The lesson's index is negative while it has no current step.
    const stepIndex = isAtStep(run, state) && state.index >= 0 ? state.index : null
    if (stepIndex !== null && stepIndex !== lastStepIndex)
      post('step', { number: stepIndex + 1, of: state.lesson.steps.length })
    lastStepIndex = stepIndex
  }
  const onStateChange = (
    { frame, scenario, playing }: RunState,
    before: Pick<RunState, 'frame' | 'playing'>,
  ) => {
    if (frame === null) return
    const { title, steps } = store.getState().lesson
    if (!isReady)
      post('ready', { name: scenario.name || title, servers: scenario.servers, steps: steps.length })
    else if (frame !== before.frame) postEvents(run, frame, before.frame, post)
    isReady = true
    if (playing !== before.playing) post(playing ? 'playing' : 'paused', { ms: run.player.now / 1000 })
    postStep()
  }
  const cleanups = [run.state.subscribe(onStateChange), store.subscribe(postStep)]
  onStateChange(run.state.getState(), { frame: null, playing: run.state.getState().playing })
  return () => {
    for (const cleanup of cleanups) cleanup()
  }
}

/**
 * Posts what happened between the frames `before` and `frame`: an `event` for each fact, each new safety violation, and
 * the end of the run. Posts only if playback moved forward and the scenario was not edited in between.
 */
function postEvents({ records }: Run, frame: Frame, before: Frame | null, post: PostToHost): void {
  if (before === null || before.epoch !== frame.epoch || frame.eventCount <= before.eventCount) return
  const facts = records.facts.slice(records.factsUpTo(before.eventCount), records.factsUpTo(frame.eventCount))
  for (const { at, fact } of facts.slice(-MAX_POSTED_EVENTS)) {
    const sentence = describeFact(fact)
    post('event', {
      ms: at / 1000,
      who: sentence.subject,
      sentence: formatEventSentenceAsText(sentence),
      section: sentence.rule,
    })
  }
  for (const violation of listViolations(frame.safety.findings))
    if (violation.event >= before.eventCount) post('violation', summarizeViolation(violation))
  if (frame.end !== null && before.end === null) post('ended', { ms: frame.end.at / 1000 })
}

/**
 * Executes any command from the host page but `load`. `run` is `null` if nothing could be loaded. Resolves to an error
 * message, or to `null` on success. A seek or a step has then begun, but may not have arrived.
 */
export async function executeHostPageCommand(
  run: Run | null,
  command: HostCommand,
  post: PostToHost,
): Promise<string | null> {
  const { whitewater: name, id, by, ms } = command
  if (name === 'state') {
    const state = run === null ? { ms: 0, playing: false, servers: [], violations: [] } : summarizeState(run)
    post('state', { ...state, id })
    return null
  }
  if (run === null) return 'No scenario is loaded. Ask for load or state.'
  switch (name) {
    case 'play':
      resumePlayback(run)
      return null
    case 'pause':
      pausePlayback(run)
      return null
    case 'step':
      if (by !== 1 && by !== -1) return '“step” needs “by”: 1 or -1.'
      stepPlaybackByEvent(run, by)
      await waitForQueuedMoves(run)
      return null
    case 'seek': {
      const at = typeof ms === 'number' ? Math.round(ms * 1000) : null
      const isValidTime = timestampCodec.validate(at) === null
      if (!isValidTime) return '“seek” needs “ms”: a time from 0 to 1,000,000,000.'
      pausePlayback(run)
      void run.player.seek({ kind: 'time', at: at as Micros })
      return null
    }
    default:
      return `There is no “${name}”. Ask for load, play, pause, step, seek or state.`
  }
}

function summarizeViolation(violation: SafetyViolation) {
  const [sentence] = describeSafetyViolation(violation)
  return { ms: violation.at / 1000, property: violation.kind, sentence }
}

/** Returns the reply to the `state` command. */
function summarizeState(run: Run) {
  const { frame, playing } = run.state.getState()
  const servers = (frame?.servers ?? []).map(({ id, state, role, currentTerm, commitIndex, lastIndex }) => ({
    name: formatNodeName(id),
    state,
    role,
    term: currentTerm,
    entries: lastIndex,
    committed: commitIndex,
  }))
  const violations = listViolations(frame?.safety.findings ?? []).map(summarizeViolation)
  return { ms: run.player.now / 1000, playing, servers, violations }
}
