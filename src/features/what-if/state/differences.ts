import { goToTime, pause } from '../../../services/actions/navigate.ts'
import type { Pair } from './pair.ts'

/** Shows both runs at a moment at which they differ. */
export function toDifference({ own }: Pair, at: number): void {
  pause(own)
  goToTime(own, at)
}
