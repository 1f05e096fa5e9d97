// Obtains the HTML of the single-file build. Saving a lesson or scenario as a web page adds that document to this HTML.
// See single-file.config.ts for how the build is made.

import { PLACEHOLDER_HTML } from '../ui-state/placeholder.ts'

const SINGLE_FILE_URL = './whitewater.html'
/** Marks the elements that the build wrote, as opposed to those that the app, a host or an extension adds. */
const BUILT_ATTRIBUTE = 'data-single-file'
/**
 * Roughly the build's size, for showing download progress. The response's headers cannot be used for that,
 * because they give only the compressed size, if any.
 */
export const SINGLE_FILE_BYTES = 12_000_000

/**
 * Resolves to the HTML of the single-file build, with no lesson or scenario added. Rejects if the download
 * fails or is aborted.
 * @param onProgress Receives the fraction that has arrived, from 0 to 1.
 */
export async function loadSingleFile(
  signal: AbortSignal,
  onProgress: (fraction: number) => void,
): Promise<string> {
  if (import.meta.env.MODE === 'single-file') return serializeRunningBuild()
  const { ok, body } = await fetch(SINGLE_FILE_URL, { signal, cache: 'no-cache' })
  if (!ok || body === null) throw new Error('the single-file build is not on the server')
  let receivedBytes = 0
  const progressCounter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      receivedBytes += chunk.length
      onProgress(Math.min(receivedBytes / SINGLE_FILE_BYTES, 1))
      controller.enqueue(chunk)
    },
  })
  const html = await new Response(body.pipeThrough(progressCounter)).text()
  if (!isCompleteBuild(html)) throw new Error('the server did not send the single-file build')
  return html
}

/** Detects a response that was cut short, or the index.html with which some servers answer every request. */
function isCompleteBuild(html: string): boolean {
  const hasBuildTitle = html.includes(`<title ${BUILT_ATTRIBUTE}`)
  const hasEndTagAfterScripts = html.includes('</html>', html.lastIndexOf('</script>'))
  return hasBuildTitle && hasEndTagAfterScripts
}

/**
 * Rebuilds the HTML from the running page's elements, for when the app is itself the single-file build. A
 * page on disk is not allowed to fetch its own file. Waits until the whole file has been parsed, and rejects
 * if it was cut short.
 */
async function serializeRunningBuild(): Promise<string> {
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('readystatechange', resolve, { once: true }))
  if (document.getElementById('end-of-build') === null) throw new Error('the page is incomplete')
  const head = serializeBuiltChildren(document.head)
  const body = serializeBuiltChildren(document.body)
  return `<!doctype html>\n<html lang="en"><head>${head}</head><body><div id="root"></div>${PLACEHOLDER_HTML}${body}</body></html>\n`
}

function serializeBuiltChildren(parent: Element): string {
  const children = parent.querySelectorAll(`:scope > [${BUILT_ATTRIBUTE}]`)
  return Array.from(children, ({ outerHTML }) => outerHTML).join('')
}
