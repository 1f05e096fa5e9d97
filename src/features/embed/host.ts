/** A message from the embedding page. `whitewater` is the command's name. */
export type Order = Readonly<Record<string, unknown>> & { readonly whitewater: string }

/** A `postMessage` connection from the iframe to the page that embeds it. */
export interface Host {
  readonly tell: (what: string, about?: Readonly<Record<string, unknown>>) => void
  readonly onOrder: (listener: (order: Order) => void) => () => void
}

/** The origin of a page opened from disk. It is not a valid `postMessage` target. */
const NO_ORIGIN = 'null'

/**
 * Connects to the parent window, exchanging messages only with `origin`. Returns `null` outside an iframe or
 * if the origin is missing or invalid.
 */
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
