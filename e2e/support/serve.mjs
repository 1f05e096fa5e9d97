// A static file server for tests, with no single-page fallback. Usage: `node e2e/support/serve.mjs FOLDER
// PORT`.
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { extname, join, posix } from 'node:path'
import { gzipSync } from 'node:zlib'

/** @type {Readonly<Record<string, string>>} */
const MIME_TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
}

/** The URL path to which browsers report Content Security Policy violations, including those in workers. */
export const CSP_REPORT_PATH = '/refused'

/** The URL path of an empty page. */
export const BLANK_PAGE_PATH = '/blank'

/** Forbids inline scripts and styles, data-URL fonts, and all other origins. */
const STRICT_CSP = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self' data:",
  "worker-src 'self'",
  "frame-src 'self'",
  "manifest-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  `report-uri ${CSP_REPORT_PATH}`,
].join('; ')

/**
 * A served file, its size as sent, and the time of the request, from `Date.now()`.
 * @typedef {{ readonly file: string, readonly bytes: number, readonly at: number }} ServedRequest
 */

/**
 * Serves `folder` on 127.0.0.1. Scripts, and therefore workers, always get a strict Content Security Policy header.
 * HTML pages get it only if `strict` is set.
 * @param {string} folder
 * @param {number} [port] defaults to an unused port
 * @param {{ readonly strict?: boolean, readonly gzip?: boolean, readonly headers?: Record<string, string>,
 *   readonly mimeTypes?: Record<string, string> }} [options]
 *   `headers` are sent with every file. With `gzip`, each file is compressed once, so it must not change.
 * @returns {Promise<{ url: string, requests: ServedRequest[], close: () => void }>} `requests` is a live log of the files served
 */
export async function startStaticServer(
  folder,
  port = 0,
  { strict = false, gzip = false, headers = {}, mimeTypes = {} } = {},
) {
  /** @type {ServedRequest[]} */
  const requests = []
  /** @type {Map<string, Buffer>} */
  const compressed = new Map()
  const server = createServer(async ({ url = '/' }, response) => {
    // Normalizing prevents path traversal.
    const path = posix.normalize(new URL(url, 'http://localhost').pathname)
    const file = path.endsWith('/') ? `${path}index.html` : path
    const at = Date.now()
    if (path === CSP_REPORT_PATH) {
      response.writeHead(204).end()
      return
    }
    if (path === BLANK_PAGE_PATH) {
      response.writeHead(200, { 'content-type': 'text/html' }).end()
      return
    }
    try {
      const content = await readFile(join(folder, file))
      if (gzip && !compressed.has(file)) compressed.set(file, gzipSync(content))
      const body = compressed.get(file) ?? content
      requests.push({ file: file.slice(1), bytes: body.length, at })
      response.writeHead(200, {
        ...headers,
        ...(gzip ? { 'content-encoding': 'gzip' } : {}),
        'content-type': { ...MIME_TYPES, ...mimeTypes }[extname(file)] ?? 'application/octet-stream',
        ...(strict || extname(file) !== '.html' ? { 'content-security-policy': STRICT_CSP } : {}),
      })
      response.end(body)
    } catch {
      response.writeHead(404).end()
    }
  })
  await new Promise((resolve) => server.listen(port, '127.0.0.1', () => resolve(undefined)))
  const address = server.address()
  const at = typeof address === 'object' ? address?.port : undefined
  return { url: `http://127.0.0.1:${at}/`, requests, close: () => server.close().closeAllConnections() }
}

const [, , folder, port] = process.argv
// A browser may keep the files, so that the tests which share a page download and compile them once.
if (import.meta.main && folder !== undefined)
  await startStaticServer(folder, Number(port), { headers: { 'cache-control': 'max-age=3600' } })
