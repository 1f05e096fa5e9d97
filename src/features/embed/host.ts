/** A message of the page around the frame. */
export type Order = Readonly<Record<string, unknown>> & { readonly whitewater: string }

/** The page around the frame, as far as it has named itself in the frame's address. */
export interface Host {
  readonly tell: (what: string, about?: Readonly<Record<string, unknown>>) => void
  readonly onOrder: (listener: (order: Order) => void) => () => void
}

/** A page opened from disk has no origin of its own: it is called this, and cannot be named as a target. */
const NO_ORIGIN = 'null'

/** Nobody else is listened to, and nobody else is told anything. `null` if the origin is none. */
export function hostAt(origin: string | null): Host | null {
  if (window.parent === window || origin === null || !isOrigin(origin)) return null
  const { parent } = window
  return {
    tell: (what, about = {}) =>
      parent.postMessage({ ...about, whitewater: what }, origin === NO_ORIGIN ? '*' : origin),
    onOrder(listener) {
      const onMessage = ({ source, origin: from, data }: MessageEvent<unknown>) => {
        if (source === parent && from === origin && isOrder(data)) listener(data)
      }
      addEventListener('message', onMessage)
      return () => removeEventListener('message', onMessage)
    },
  }
}

function isOrigin(text: string): boolean {
  try {
    return text === NO_ORIGIN || new URL(text).origin === text
  } catch {
    return false
  }
}

const isOrder = (data: unknown): data is Order =>
  typeof data === 'object' && data !== null && typeof (data as Partial<Order>).whitewater === 'string'
