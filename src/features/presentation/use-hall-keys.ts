import { useEffect, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { jump } from '../../services/actions/navigate.ts'
import { isSingleKey } from '../../services/commands/keys.ts'
import { forward } from '../../services/tour/questions.ts'
import { comeBack, finish, go, isAtStop, isAway, jumpTo, tourOf } from '../../services/tour/tour.ts'
import { isScreenBlank, say, toggleBlank } from '../../services/ui-state/page.ts'
import { preferences } from '../../services/ui-state/preferences.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import type { TakeKey } from '../../ui/keyboard/on-key.ts'
import { useKeys } from '../../ui/keyboard/use-keys.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'

/** A number is forgotten if nothing comes of it. */
const FORGOTTEN_MS = 4000

/** A hall by keyboard or clicker. Returns the number that is being typed. */
export function useHallKeys(onward: Onward | null): string {
  const run = useRun()
  const [typed, setTyped] = useState('')
  useEffect(() => {
    if (typed === '') return
    const timer = setTimeout(() => setTyped(''), FORGOTTEN_MS)
    // Whatever has the focus: Enter belongs to the number now.
    const onDown = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' || event.defaultPrevented) return
      event.preventDefault()
      event.stopPropagation()
      setTyped('')
      goToStop(run, Number(typed))
    }
    addEventListener('keydown', onDown, true)
    return () => {
      clearTimeout(timer)
      removeEventListener('keydown', onDown, true)
    }
  }, [typed, run])
  const take: TakeKey = (event) => {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event
    // The key that ends the break does nothing else.
    if (isScreenBlank()) return true
    if (altKey || ctrlKey || metaKey) return false
    const isOff = isSingleKey(event) && !preferences.getState().singleKeys
    const tour = tourOf(run).getState()
    const hasStops = tour.legs.length > 0
    if (/^\d$/.test(key) && hasStops && !isOff) {
      setTyped((before) => (before + key).replace(/^0+/, '').slice(-2))
      return true
    }
    setTyped('')
    if (key === 'Enter' && typed !== '') goToStop(run, Number(typed))
    else if (key === 'Escape' && typed !== '') return true
    else if (key === 'PageDown' || (hasStops && key === 'ArrowRight' && !shiftKey)) next(run, onward)
    else if (key === 'PageUp' || (hasStops && key === 'ArrowLeft' && !shiftKey)) back(run)
    else if (key === ' ' && hasStops && !isAway(run, tour)) next(run, onward)
    else if (key === 'Escape' && isAway(run, tour) && isNothingOpen(run)) void comeBack(run)
    else if (/^[bB.]$/.test(key) && !isOff) toggleBlank()
    else return false
    return true
  }
  useKeys(take)
  return typed
}

function goToStop(run: Run, stop: number): void {
  const { length } = tourOf(run).getState().legs
  if (stop > length) say(`There are ${length} stops.`)
  else void jumpTo(run, stop - 1)
}

/** On to the next stop or main event; after the last stop to its end, and from there to what comes next. */
export function next(run: Run, onward: Onward | null): void {
  const tour = tourOf(run).getState()
  const { isOver } = tour
  if (forward(run)) return
  if (!isOver && isAtStop(run, tour)) finish(run)
  else if (isOver && onward !== null) onward.go()
  else void jump(run, 'beat', 1)
}

export function back(run: Run): void {
  if (!go(run, -1)) void jump(run, 'beat', -1)
}

const isNothingOpen = ({ state }: Run): boolean =>
  state.getState().tool === 'select' && state.getState().selection === null
