import { activeCatalog, t } from '#core/i18n/translate.ts'

/** The page's typed connection to a worker. */
export interface WorkerPort<Request, Response> {
  postMessage(request: Request, transfer?: Transferable[]): void
  onmessage: ((event: { data: Response }) => void) | null
  /** Called when the worker fails. `message` is empty if the browser gives no reason. */
  onerror: ((event: { message: string }) => void) | null
  /** Stops the worker. Neither handler is called afterwards, even for messages already queued. */
  terminate(): void
}

/**
 * Opens a typed connection to a worker. Failures are passed to `onerror` instead of being thrown.
 * Each later `postMessage` reports the failure again, in case the handler was attached late.
 * @param create Returns the worker or its port. The caller constructs it, because the bundler recognizes a
 * worker only if `new Worker` and its URL are in one expression.
 * @param onLoadError Also called if the script cannot be downloaded, typically after a new deployment.
 */
export function openWorkerPort<Request, Response>(
  create: () => Worker | MessagePort,
  onLoadError?: () => void,
): WorkerPort<Request, Response> {
  let target: Worker | MessagePort | undefined
  let failure: string | null = null
  const port: WorkerPort<Request, Response> = {
    onmessage: null,
    onerror: null,
    postMessage(request, transfer = []) {
      if (failure === null) target?.postMessage(request, transfer)
      else fail(failure)
    },
    terminate() {
      port.onmessage = null
      port.onerror = null
      if (target instanceof MessagePort) target.close()
      else target?.terminate()
    },
  }
  function fail(message = ''): void {
    failure = message
    port.onerror?.({ message })
  }
  try {
    target = create()
    target.onmessage = (event: MessageEvent<Response>) => port.onmessage?.(event)
    target.onmessageerror = () => fail(t('a response could not be read'))
    if ('onerror' in target)
      target.onerror = ({ message, filename }) => {
        // An exception inside the worker has a source file, and a failed download has none.
        if (!filename) onLoadError?.()
        fail(message)
      }
    // A new worker expects the page's translation catalog as its first message. A `MessagePort` leads to a
    // worker that is already running, and so has the catalog.
    if (!(target instanceof MessagePort)) target.postMessage(activeCatalog())
  } catch (error) {
    fail(error instanceof Error ? error.message : String(error))
  }
  return port
}
