import { useEffect } from 'react'
import { togglePlay } from '../../services/actions/navigate.ts'
import { isSingleKey, type KeyName, keyPressed } from '../../services/commands/keys.ts'
import { isPresenting, isScreenBlank, page, toggleBlank } from '../../services/ui-state/page.ts'
import { preferences } from '../../services/ui-state/preferences.ts'
import { doKey, listenToKeys, type TakeKey } from '../../ui/keyboard/on-key.ts'
import { toDifference } from './state/differences.ts'
import { leave } from './state/keep.ts'
import type { Pair } from './state/pair.ts'
import { stepBoth } from './state/step.ts'

/** These move time, and there is one clock. All others do something to the cluster in which things are tried. */
const OF_TIME: readonly KeyName[] = ['play', 'next beat', 'last beat', 'slower', 'faster', 'start', 'end']

/** One set of keys for both runs. */
export function useWhatIfKeys(pair: Pair): void {
  useEffect(() => {
    const take: TakeKey = (event) => {
      const name = keyPressed(event)
      const isOff = isSingleKey(event) && !preferences.getState().singleKeys
      if (isPresenting() && !isOff && takeInHall(pair, event)) return true
      if (name === null || isOff) return false
      if (name === 'next event') stepBoth(pair, 1)
      else if (name === 'last event') stepBoth(pair, -1)
      else if (name === 'leave' && isNothingOpen(pair)) leave(pair)
      else if (OF_TIME.includes(name)) doKey(pair.own, name, event)
      else return false
      return true
    }
    return listenToKeys(pair.other, take)
  }, [pair])
}

/** A clicker has few keys: one leads on, one leads back, and one turns the screen black. */
function takeInHall(pair: Pair, { key }: KeyboardEvent): boolean {
  // The key that ends the break does nothing else.
  if (isScreenBlank()) return true
  if (key === 'PageDown') onward(pair)
  else if (key === 'PageUp') leave(pair)
  else if (/^[bB.]$/.test(key)) toggleBlank()
  else return false
  return true
}

/** To the next difference; play finds more of them. */
export function onward(pair: Pair): void {
  const next = pair.compared.getState().times.find((at) => at > pair.own.player.now)
  if (next === undefined) togglePlay(pair.own)
  else toDifference(pair, next)
}

function isNothingOpen({ other }: Pair): boolean {
  const { tool, selection } = other.state.getState()
  return tool === 'select' && selection === null && page.getState().dialog === null
}
