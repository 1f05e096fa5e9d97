import { formatInteger } from '../../ui/components/format.ts'
import type { ViolationSearchStats } from './find.ts'

export const formatQuantity = (n: number, noun: string): string =>
  n === 1 ? `one ${noun}` : `${formatInteger(n)} ${noun}s`

/** Formats search totals, for example "412,000 scenarios (39,200,000 events, 43.2 s)". */
export const formatStats = ({ scenarios, events, seconds }: ViolationSearchStats): string =>
  `${formatQuantity(scenarios, 'scenario')} (${formatQuantity(events, 'event')}, ${seconds.toFixed(1)} s)`
