import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { get, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findFreePort } from '../../e2e/support/free-port.mjs'
import { UsageError } from './command.ts'
import { parseServeOptions, serve } from './serve.ts'

const SCRIPT = '/assets/main-a1B2c3D4.js'
/** Long enough to be worth compressing. */
const CODE = 'console.log("Raft")\n'.repeat(100)
const GZIP = { 'accept-encoding': 'gzip, deflate' }

/** Serves a small build that has other files beside it. As under `npx`, a folder above it starts with a dot. */
async function serveBuild() {
  const folder = mkdtempSync(join(tmpdir(), '.whitewater '))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of ['dist/assets', 'dist-cli']) mkdirSync(join(folder, name), { recursive: true })
  for (const name of ['dist/index.html', 'dist/assets/a.wasm', 'package.json', 'dist-cli/whitewater.js'])
    writeFileSync(join(folder, name), name)
  writeFileSync(join(folder, 'dist', SCRIPT), CODE)
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  onTestFinished(() => log.mockRestore())
  const options = parseServeOptions('', ['--port', await findFreePort()])
  const server = await serve(join(folder, 'dist'), options)
  onTestFinished(() => void server.close())
  // Unlike `fetch`, this sends the path as it is written.
  const open = async (path: string, headers: OutgoingHttpHeaders = {}, method = 'GET') => {
    const [response] = await once(get({ ...options, path, headers, method, agent: false }), 'response')
    return response as IncomingMessage
  }
  const request = async (...args: Parameters<typeof open>) => {
    const response = await open(...args)
    const { statusCode: status, headers } = response
    const bytes = await buffer(response)
    const { 'content-type': type, 'content-encoding': encoding, 'cache-control': cache } = headers
    return { status, type, encoding, cache, headers, bytes, body: String(bytes) }
  }
  return { folder, log, open, request, ...(server.address() as AddressInfo) }
}

test.for([
  [[], 'localhost', 4173],
  [['--port', '8080'], 'localhost', 8080],
  [['--host'], '0.0.0.0', 4173],
  [['--host', '--port=80'], '0.0.0.0', 80],
  [['--host', '::1'], '::1', 4173],
] as const)('the options %j mean %s, port %i', ([args, host, port]) => {
  expect(parseServeOptions('', args)).toEqual({ host, port })
})

test.for(['--port', '--port=', '--port=0', '--port=65536', '--port=1e3', '--host=', '--json', 'simm'])(
  '%s is refused',
  (arg) => expect(() => parseServeOptions('', [arg])).toThrow(UsageError),
)

test('the build is served on loopback, at the printed address', async () => {
  const { address, port, log, request } = await serveBuild()
  expect(['127.0.0.1', '::1']).toContain(address)
  expect(log.mock.calls.join()).toContain(`http://localhost:${port}/\n`)
  expect(await request('/?lang=zh-CN')).toMatchObject({ status: 200, body: 'dist/index.html' })
  expect(await request('/assets/a.wasm')).toMatchObject({ status: 200, type: 'application/wasm' })
  expect(await request('/', { range: 'bytes=99-' })).toMatchObject({ status: 416, body: '' })
})

test.for([
  ['gzip, deflate', 'gzip', gunzipSync],
  ['gzip, deflate, br, zstd', 'br', brotliDecompressSync],
] as const)('a browser that accepts %s gets %s', async ([accepted, encoding, decompress]) => {
  const { request } = await serveBuild()
  const response = await request(SCRIPT, { 'accept-encoding': accepted })
  expect(response).toMatchObject({ status: 200, encoding, headers: { vary: 'Accept-Encoding' } })
  expect(String(decompress(response.bytes))).toBe(CODE)
})

test('a range, a HEAD request and a client that accepts no encoding get no compression', async () => {
  const { request } = await serveBuild()
  const range = await request(SCRIPT, { ...GZIP, range: 'bytes=1-' })
  expect(range).toMatchObject({ status: 206, encoding: undefined, body: CODE.slice(1) })
  expect(await request(SCRIPT, GZIP, 'HEAD')).toMatchObject({ status: 200, encoding: undefined, body: '' })
  expect(await request(SCRIPT)).toMatchObject({ status: 200, encoding: undefined, body: CODE })
})

test('a browser may keep a hashed file, but not an error', async () => {
  const { request } = await serveBuild()
  expect(await request(SCRIPT)).toMatchObject({ cache: 'public, max-age=31536000, immutable' })
  expect(await request('/assets/gone-a1B2c3D4.js')).toMatchObject({ status: 404, cache: 'no-store' })
  expect(await request(SCRIPT, { range: 'bytes=9999-' })).toMatchObject({ status: 416, cache: 'no-store' })
})

test.for([
  ['/', 'index.html'],
  ['/service-worker.js', 'service-worker.js'],
  ['/assets/../embed.html', 'embed.html'],
] as const)('a browser must revalidate %s, and then gets its update', async ([path, file]) => {
  const { folder, request } = await serveBuild()
  writeFileSync(join(folder, 'dist', file), CODE)
  const { cache, headers } = await request(path, GZIP)
  expect(cache).toBe('no-cache')
  const revalidate = () => request(path, { ...GZIP, 'if-none-match': headers.etag })
  expect(await revalidate()).toMatchObject({ status: 304, cache, headers: { vary: 'Accept-Encoding' } })
  writeFileSync(join(folder, 'dist', file), 'updated')
  expect(await revalidate()).toMatchObject({ status: 200, body: 'updated' })
})

test('a large file is sent whole, also after a client gave up on it', async () => {
  const { folder, open, request } = await serveBuild()
  const page = randomBytes(1_000_000).toString('hex')
  writeFileSync(join(folder, 'dist/whitewater.html'), page)
  const abandoned = await open('/whitewater.html', GZIP)
  await once(abandoned.destroy(), 'close')
  const { bytes } = await request('/whitewater.html', GZIP)
  expect(gunzipSync(bytes).equals(Buffer.from(page))).toBe(true)
})

test('nothing outside the build is served, and no folder is listed', async () => {
  const { folder, request } = await serveBuild()
  const ways = [
    '/',
    '/../',
    '//../',
    '/assets/../../',
    '/%2e%2e/',
    '/..%2f',
    '/..%5c',
    '/..\\',
    `/${folder}/`,
  ]
  const paths = ways.flatMap((way) => [`${way}package.json`, `${way}dist-cli/whitewater.js`])
  for (const path of [...paths, '/assets', '/assets/', '/%', '/index.html%00'])
    expect(await request(path.replaceAll(' ', '%20')), path).toMatchObject({ status: 404, body: '' })
})

test.for(['127.0.0.1', '::1'])(
  'it does not start while a program has its port on %s',
  async (host, { skip }) => {
    const port = Number(await findFreePort())
    const other = createServer().listen(port, host)
    onTestFinished(() => void other.close())
    await once(other, 'listening').catch(() => skip('This computer has no such address.'))
    await expect(serve('dist', { host: '127.0.0.1', port })).rejects.toThrow(
      new RegExp(`Port ${port} .*run "whitewater" again.*"whitewater --port ${port + 1}"`, 's'),
    )
  },
)

test('under npm start, the advice on a taken port names that command', async () => {
  const { port } = await serveBuild()
  vi.stubEnv('npm_lifecycle_event', 'start')
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect(serve('dist', { host: 'localhost', port })).rejects.toThrow(
    `"npm start -- --port ${port + 1}"`,
  )
})
