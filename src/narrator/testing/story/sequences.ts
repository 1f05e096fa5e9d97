import { formatNodeName } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import { Viewer, type Viewing } from './viewer.ts'

export const SERVER_COUNTS = [3, 5] as const
const MAX_PRESSES = 4

/** The time from one press to the next: before its effects, amid them, and after most of them. */
const GAP_MS = { early: 700, middle: 4000, late: 14_000 } as const
/** Random gaps come from one of these ranges. */
const GAP_RANGES_MS = [
  [200, 2000],
  [2000, 8000],
  [8000, 20_000],
] as const

/** Returns how many milliseconds the user watches before a press, given the number of earlier presses. */
type Timing = (pressCount: number, random: RandomSequence) => number

/** When the user presses. A late first press lets the first election finish. */
export const TIMINGS = {
  early: () => GAP_MS.early,
  middle: () => GAP_MS.middle,
  late: () => GAP_MS.late,
  'late, then early': (pressCount) => (pressCount === 0 ? GAP_MS.late : GAP_MS.early),
  'late, then middle': (pressCount) => (pressCount === 0 ? GAP_MS.late : GAP_MS.middle),
  random: (_, random) => pickGapMs(random),
  'late, then random': (pressCount, random) => (pressCount === 0 ? GAP_MS.late : pickGapMs(random)),
} satisfies Record<string, Timing>

/** What a user does on the first screen. */
export interface PressSequence {
  readonly servers: number
  readonly presses: readonly { readonly afterMs: number; readonly button: BarButton }[]
}

interface SequenceOptions {
  readonly servers: number
  readonly timing: Timing
  readonly seed: number
  /** How many of the bar's buttons to try at each press, picked at random. `Infinity` tries them all. */
  readonly breadth: number
}

/** Lists the sequences of one to four buttons that the bar offers, shortest first. */
export async function listSequences({
  servers,
  timing,
  seed,
  breadth,
}: SequenceOptions): Promise<PressSequence[]> {
  const random = new RandomSequence(seed, RandomPurpose.Search, servers)
  const queue: PressSequence[] = [{ servers, presses: [] }]
  for (const { presses } of queue) {
    if (presses.length === MAX_PRESSES) break
    const afterMs = timing(presses.length, random)
    const viewer = await pressAll({ servers, presses })
    await viewer.watch(afterMs)
    const buttons = [...viewer.listButtons()]
    while (buttons.length > breadth) buttons.splice(random.below(buttons.length), 1)
    for (const button of buttons) queue.push({ servers, presses: [...presses, { afterMs, button }] })
  }
  return queue.slice(1)
}

/** Presses a sequence's buttons, and watches until the cluster is at rest. */
export const watchSequence = async (sequence: PressSequence): Promise<Viewing> =>
  (await pressAll(sequence)).watchUntilRest()

/** Has a user press six random buttons, 0.3 to 3 s apart, with 3, 5 or 9 servers. *Send a command* is the favorite. */
export async function pressImpatiently(seed: number): Promise<PressSequence & { readonly viewer: Viewer }> {
  const random = new RandomSequence(seed, RandomPurpose.Search, 0)
  const servers = random.pick([3, 5, 9])
  const viewer = await Viewer.open(servers)
  const presses: PressSequence['presses'][number][] = []
  while (presses.length < 6) {
    const afterMs = presses.length === 0 ? GAP_MS.late : 100 * random.between(3, 30)
    await viewer.watch(afterMs)
    const buttons = viewer.listButtons()
    const button = random.pick([...buttons.slice(0, 1), ...buttons])
    await viewer.press(button)
    presses.push({ afterMs, button })
  }
  return { servers, presses, viewer }
}

/** Formats a sequence with the seconds before each press, as in `5 servers: 14 split, 0.7 sendTo S3`. */
export function formatSequence({ servers, presses }: PressSequence): string {
  const formatButton = (button: BarButton) =>
    'server' in button ? `${button.kind} ${formatNodeName(button.server)}` : button.kind
  const steps = presses.map(({ afterMs, button }) => `${afterMs / 1000} ${formatButton(button)}`)
  return `${servers} servers: ${steps.join(', ')}`
}

async function pressAll({ servers, presses }: PressSequence): Promise<Viewer> {
  const viewer = await Viewer.open(servers)
  for (const { afterMs, button } of presses) {
    await viewer.watch(afterMs)
    await viewer.press(button)
  }
  return viewer
}

function pickGapMs(random: RandomSequence): number {
  const [shortest, longest] = random.pick(GAP_RANGES_MS)
  return random.between(shortest, longest)
}
