import { activateCatalog, type Catalog } from '#core/i18n/translate.ts'

/**
 * Starts a worker in the page's language. The first message from `openWorkerPort` is the page's catalog, which
 * must be active before any module with text is evaluated.
 *
 * @param importMain Imports the module that sets `self.onmessage`. The build inlines it, so a worker is still one
 * file. It has to be: WebKit evaluates a worker's entry file again when a chunk imports it.
 */
export function startWorker(importMain: () => Promise<unknown>): void {
  self.onmessage = ({ data }: MessageEvent<Catalog>) => {
    activateCatalog(data)
    const queued: MessageEvent[] = []
    self.onmessage = (event) => queued.push(event)
    importMain()
      .then(() => {
        for (const event of queued) self.onmessage?.(event)
      })
      .catch((error) => reportError(error))
  }
}
