import { useStore } from 'zustand'
import { navigate } from '../../services/routing/navigation.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { excursion } from '../../ui/tour/use-explore.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'

/** Back to where the viewer left to try something in their own cluster; `null` if they came from nowhere. */
export function useWayBack(): Onward | null {
  const from = useStore(excursion, (state) => state.from)
  if (from === null) return null
  const go = () => {
    excursion.setState({ from: null })
    navigate(from)
  }
  return { label: parseRoute(from).kind === 'board' ? 'Back to the logs' : 'Back to the lesson', go }
}
