import { activateCatalog, type Catalog } from '#core/i18n/translate.ts'

/**
 * Starts a worker in the page's language. The first message from `openWorkerPort` is the page's translation
 * catalog, which must be active before any module with text is evaluated.
 *
 * @param importMain Imports the module that sets `self.onmessage`. The build inlines that module, so that a
 * worker is one file. Otherwise, WebKit would evaluate the worker's entry file again when a chunk imported it.
 */
export function startWorker(importMain: () => Promise<unknown>): void {
  self.onmessage = ({ data }: MessageEvent<Catalog>) => {
    activateCatalog(data)
    // Queue the requests that arrive while the main module loads, and then pass them to its handler.
    const queued: MessageEvent[] = []
    self.onmessage = (event) => queued.push(event)
    importMain()
      .then(() => {
        for (const event of queued) self.onmessage?.(event)
      })
      .catch((error) => reportError(error))
  }
}
