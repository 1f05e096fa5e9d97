import { micros } from '../../core/base/ids.ts'
import { draw, Purpose } from '../../core/base/random.ts'
import type { Frame, Position } from '../../engine/protocol/protocol.ts'
import { Session } from '../../engine/worker/session.ts'
import { steady } from './clusters.ts'
import { below, type Figure } from './figures.ts'
import { quantile } from './statistics.ts'

const EVENTS = 100_000
const SEEKS = 2000
/** Another seed than the scenario's, so that the moments have nothing to do with its own draws. */
const SEED = 1

/** How long the worker takes to go to any moment of a long history and tell what is to be drawn there. */
export function measureSeek(): Figure[] {
  const session = new Session()
  session.load({ scenario: steady, epoch: 1 })
  let have = fetchAll(session)
  const end = ask(session, { kind: 'events', events: EVENTS }, have).at
  const times: number[] = []
  const copies: number[] = []
  for (let i = 0; i < SEEKS; i++) {
    const at = micros(Math.floor((draw(SEED, Purpose.Latency, 0, i) / 2 ** 32) * end))
    const start = performance.now()
    const frame = ask(session, { kind: 'time', at, skip: null }, have)
    have = frame.more.number
    const answered = performance.now()
    structuredClone(frame)
    times.push(answered - start)
    copies.push(performance.now() - answered)
  }
  const note = `${SEEKS.toLocaleString('en')} random moments among ${EVENTS.toLocaleString('en')} events, frame included`
  const figure = (name: string, measured: number) =>
    ({ section: 'seek', name, measured, unit: 'ms', target: null, note: '' }) satisfies Figure
  return [
    figure('p50', quantile(times, 0.5)),
    { ...figure('p95', quantile(times, 0.95)), target: below(2), note },
    figure('longest', Math.max(...times)),
    { ...figure('copying the frame, p95', quantile(copies, 0.95)), note: 'as a message to the page does' },
  ]
}

function ask(session: Session, position: Position, have: number): Frame {
  const window = { first: 'head', columns: 12 } as const
  return session.frame({ position, window, have })
}

/** Simulates the history, and takes the records as a page does until it has them all. */
function fetchAll(session: Session): number {
  for (let have = 0; ; ) {
    const { reached, more } = ask(session, { kind: 'events', events: EVENTS }, have)
    have = more.number
    if (reached && !more.unfinished) return have
  }
}
