import { useStore } from 'zustand'
import { excursion, placeIn, visit } from '../../services/routing/routes.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'

/** Back to where the viewer left to try something in their own cluster; `null` if they came from nowhere. */
export function useWayBack(): Onward | null {
  const from = useStore(excursion, (state) => state.from)
  if (from === null) return null
  const go = () => {
    excursion.setState({ from: null })
    visit(from)
  }
  return { label: placeIn(from).kind === 'board' ? 'Back to the logs' : 'Back to the lesson', go }
}
