import { grouped } from '../../ui/components/format.ts'
import type { Tried } from './find.ts'

export const counted = (n: number, what: string): string =>
  n === 1 ? `one ${what}` : `${grouped(n)} ${what}s`

/** Formats search totals, for example "412,000 scenarios (39,200,000 events, 43.2 s)". */
export const triedText = ({ scenarios, events, seconds }: Tried): string =>
  `${counted(scenarios, 'scenario')} (${counted(events, 'event')}, ${seconds.toFixed(1)} s)`
