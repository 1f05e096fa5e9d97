import { useStore } from 'zustand'
import { navigate } from '../../services/routing/navigation.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { returnPageStore } from '../../ui/tour/use-explore.ts'
import type { TourEndAction } from '../../ui/tour/Ways.tsx'

/**
 * Returns an action that goes back to the lesson or log board from which the scenario was opened, or `null`
 * if there is none.
 */
export function useReturnAction(): TourEndAction | null {
  const from = useStore(returnPageStore, (state) => state.from)
  if (from === null) return null
  const go = () => {
    returnPageStore.setState({ from: null })
    navigate(from)
  }
  return { label: parseRoute(from).kind === 'board' ? 'Back to the logs' : 'Back to the lesson', go }
}
