// Serves a built page on a port of this machine, and tells which files were asked for. What is not there is not found, as
// with any web server: `node e2e/serve.mjs FOLDER PORT`.
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { extname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

/** @type {Readonly<Record<string, string>>} */
const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
}

/** The browser asks for this, also on behalf of a worker, whenever it refuses something by the policy. */
export const REFUSED = '/refused'

/** As strict as a web server may be: no code and no styles within the page, no fonts as text, nothing from elsewhere. */
const STRICT = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self' data:",
  "worker-src 'self'",
  "frame-src 'self'",
  "manifest-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  `report-uri ${REFUSED}`,
].join('; ')

/**
 * A file that was asked for, and when: in milliseconds as of `Date.now()`.
 * @typedef {{ readonly file: string, readonly at: number }} Asked
 */

/**
 * Workers are always under the strict policy. The page itself is under its own alone, as with most web servers, unless
 * `strict` is set.
 * @param {string} folder
 * @param {number} [port] a free one if none is given
 * @param {{ readonly strict?: boolean, readonly headers?: Record<string, string> }} [options] `headers` are sent with every file
 * @returns {Promise<{ url: string, asked: Asked[], close: () => void }>} `asked` grows while it is served
 */
export async function serve(folder, port = 0, { strict = false, headers = {} } = {}) {
  /** @type {Asked[]} */
  const asked = []
  const server = createServer(async ({ url = '/' }, response) => {
    // Normalizing first: no path leads out of the folder.
    const path = posix.normalize(new URL(url, 'http://localhost').pathname)
    const file = path.endsWith('/') ? `${path}index.html` : path
    const at = Date.now()
    if (path === REFUSED) {
      response.writeHead(204).end()
      return
    }
    try {
      const body = await readFile(join(folder, file))
      asked.push({ file: file.slice(1), at })
      response.writeHead(200, {
        ...headers,
        'content-type': TYPES[extname(file)] ?? 'application/octet-stream',
        ...(strict || extname(file) !== '.html' ? { 'content-security-policy': STRICT } : {}),
      })
      response.end(body)
    } catch {
      response.writeHead(404).end()
    }
  })
  await new Promise((resolve) => server.listen(port, '127.0.0.1', () => resolve(undefined)))
  const address = server.address()
  const at = typeof address === 'object' ? address?.port : undefined
  return { url: `http://127.0.0.1:${at}/`, asked, close: () => server.close().closeAllConnections() }
}

const [, program = '', folder, port] = process.argv
if (program === fileURLToPath(import.meta.url) && folder !== undefined) await serve(folder, Number(port))
