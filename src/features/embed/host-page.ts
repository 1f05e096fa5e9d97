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
import { pausePlayback, resumePlayback, stepPlaybackByEvent } from '#services/actions/playback.ts'
import { withFormerNames } from '#services/compatibility/embeds.ts'
import { getLessonStore, isAtStep } from '#services/lesson-player/lesson-state.ts'
import { OPAQUE_ORIGIN } from './options.ts'

/** A command from the embedding page, such as `{ whitewater: 'play' }`. */
export type HostCommand = Readonly<Record<string, unknown>> & { readonly whitewater: unknown }

/** A `postMessage` connection from the iframe to the page that embeds it. */
interface HostPageConnection {
  readonly post: (type: string, payload?: Readonly<Record<string, unknown>>) => void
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
      for (const message of withFormerNames({ ...payload, whitewater: type }))
        parent.postMessage(message, origin === OPAQUE_ORIGIN ? '*' : origin)
    },
    onCommand(listener) {
      const onMessage = ({ source, origin: from, data }: MessageEvent<unknown>) => {
        if (source === parent && from === origin && isHostCommand(data)) listener(data)
      }
      addEventListener('message', onMessage)
      return () => removeEventListener('message', onMessage)
    },
  }
}

const isHostCommand = (data: unknown): data is HostCommand =>
  typeof data === 'object' && data !== null && 'whitewater' in data

/** Posts a message to the embedding page. docs/embed.md lists the message types. */
export type PostToHost = (type: string, payload?: Readonly<Record<string, unknown>>) => void

/** The maximum number of events posted to the embedding page per update. Older ones are skipped. */
const MAX_POSTED_EVENTS = 200

/**
 * Posts a run's events, playback changes and steps to the embedding page. Returns an unsubscribe
 * function.
 */
export function forwardEventsToHostPage(run: Run, post: PostToHost): () => void {
  const store = getLessonStore(run)
  let isReady = false
  let lastStep = -1
  const postStep = () => {
    // A step without a cluster is reached before there is a frame.
    if (!isReady) return
    const state = store.getState()
    const step = isAtStep(run, state) ? state.index : -1
    if (step !== lastStep && step >= 0) post('step', { number: step + 1, of: state.lesson.steps.length })
    lastStep = step
  }
  const onStateChange = (
    { frame, scenario, playing }: RunState,
    before: Pick<RunState, 'frame' | 'playing'>,
  ) => {
    if (frame === null) return
    const { title, steps } = store.getState().lesson
    if (!isReady)
      post('ready', { name: scenario.name || title, servers: scenario.servers, steps: steps.length })
    if (isReady && frame !== before.frame) postEvents(run, frame, before.frame, post)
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
  for (const violation of listViolations(frame.safety.notes))
    if (violation.event >= before.eventCount) post('violation', summarizeViolation(violation))
  if (frame.end !== null && before.end === null) post('ended', { ms: frame.end.at / 1000 })
}

/**
 * Executes any command from the embedding page but `load`. `run` is `null` if nothing could be loaded. Returns an error
 * message, or `null` on success.
 */
export function executeHostPageCommand(
  run: Run | null,
  command: HostCommand,
  post: PostToHost,
): string | null {
  const { whitewater: name, id, by, ms } = command
  if (name === 'state') {
    post('state', {
      ...(run === null ? { ms: 0, playing: false, servers: [], violations: [] } : summarizeState(run)),
      id,
    })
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
      return null
    case 'seek': {
      const at = typeof ms === 'number' ? Math.floor(ms * 1000) : null
      if (timestampCodec.validate(at) !== null) return '“seek” needs “ms”: a time from 0 to 1,000,000,000.'
      pausePlayback(run)
      void run.player.seek({ kind: 'time', at: at as Micros })
      return null
    }
    default:
      return `There is no “${name}”. Ask for load, play, pause, step, seek or state.`
  }
}

const summarizeViolation = (violation: SafetyViolation) => ({
  ms: violation.at / 1000,
  property: violation.kind,
  sentence: describeSafetyViolation(violation)[0],
})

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
  const violations = listViolations(frame?.safety.notes ?? []).map(summarizeViolation)
  return { ms: run.player.now / 1000, playing, servers, violations }
}
