import { useKeys } from '../../../ui/keyboard/use-keys.ts'
import type { Wish } from './channel.ts'

/** The keys of the hall do the same here; all others are for the cluster in this window. */
const WISHES: Readonly<Record<string, Wish>> = {
  PageDown: { kind: 'next' },
  ArrowRight: { kind: 'next' },
  ' ': { kind: 'next' },
  PageUp: { kind: 'back' },
  ArrowLeft: { kind: 'back' },
  b: { kind: 'blank' },
  '.': { kind: 'blank' },
}

export function useSpeakerKeys(tell: (wish: Wish) => void): void {
  useKeys(({ key, ctrlKey, metaKey, altKey }) => {
    const wish = ctrlKey || metaKey || altKey ? undefined : WISHES[key]
    if (wish !== undefined) tell(wish)
    return wish !== undefined
  })
}
