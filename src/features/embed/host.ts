/** A message from the embedding page. `whitewater` is the command's name. */
export type HostCommand = Readonly<Record<string, unknown>> & { readonly whitewater: string }

/** A `postMessage` connection from the iframe to the page that embeds it. */
export interface HostPageConnection {
  readonly post: (type: string, payload?: Readonly<Record<string, unknown>>) => void
  readonly onCommand: (listener: (command: HostCommand) => void) => () => void
}

/** The origin of a page opened from disk. It is not a valid `postMessage` target. */
const OPAQUE_ORIGIN = 'null'

/**
 * Connects to the parent window, exchanging messages only with `origin`. Returns `null` outside an iframe or
 * if the origin is missing or invalid.
 */
export function connectToHostPage(origin: string | null): HostPageConnection | null {
  if (window.parent === window || origin === null || !isOrigin(origin)) return null
  const { parent } = window
  return {
    post: (type, payload = {}) =>
      parent.postMessage({ ...payload, whitewater: type }, origin === OPAQUE_ORIGIN ? '*' : origin),
    onCommand(listener) {
      const onMessage = ({ source, origin: from, data }: MessageEvent<unknown>) => {
        if (source === parent && from === origin && isHostCommand(data)) listener(data)
      }
      addEventListener('message', onMessage)
      return () => removeEventListener('message', onMessage)
    },
  }
}

function isOrigin(text: string): boolean {
  try {
    return text === OPAQUE_ORIGIN || new URL(text).origin === text
  } catch {
    return false
  }
}

const isHostCommand = (data: unknown): data is HostCommand =>
  typeof data === 'object' && data !== null && typeof (data as Partial<HostCommand>).whitewater === 'string'
