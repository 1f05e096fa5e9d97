// `whitewater` with no command, which `npm start` runs too: serves the built visualizer, and prints its address.

import { once } from 'node:events'
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { resolve, sep } from 'node:path'
import compression from 'compression'
import serveStatic from 'serve-static'
import { messageOf, parseArguments, printOutput, UsageError } from './command.ts'
import { APP_PORT, adviseOnTakenPort, isPortTaken } from './port.ts'

const ALL_ADDRESSES = '0.0.0.0'
const MAX_PORT = 65_535
const KEEP_FOR_A_YEAR = 'public, max-age=31536000, immutable'

/** Where the server listens. */
interface ServeOptions {
  readonly host: string
  readonly port: number
}

/** Reads `--host` and `--port`. Throws a `UsageError` if they are invalid, or if there is any other argument. */
export function parseServeOptions(usage: string, args: readonly string[]): ServeOptions {
  const { values } = parseArguments(usage, {
    // `--host` needs no address, but `parseArgs` has no optional values.
    args: args.map((arg, i) =>
      arg === '--host' && (args[i + 1]?.startsWith('-') ?? true) ? `--host=${ALL_ADDRESSES}` : arg,
    ),
    options: {
      host: { type: 'string', default: 'localhost' },
      port: { type: 'string', default: String(APP_PORT) },
    },
  })
  const port = Number(values.port)
  if (!/^\d+$/.test(values.port) || port < 1 || port > MAX_PORT)
    throw new UsageError(`--port must be a whole number from 1 to ${MAX_PORT}, not "${values.port}".`)
  // Node would listen on every address.
  if (values.host === '') throw new UsageError('--host is followed by an empty address.')
  return { host: values.host, port }
}

/** Serves the files in `folder`, and prints where to open them. Throws a `UsageError` if it cannot listen. */
export async function serve(folder: string, { host, port }: ServeOptions): Promise<Server> {
  const takenPort = new UsageError(
    process.env['npm_lifecycle_event'] === 'start'
      ? adviseOnTakenPort(port, 'npm start', '-- --port')
      : adviseOnTakenPort(port, 'whitewater', '--port'),
  )
  if (await isPortTaken(port)) throw takenPort
  const server = createServer(createFileHandler(folder))
  await once(server.listen(port, host), 'listening').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EADDRINUSE') throw takenPort
    throw new UsageError(`Whitewater did not start: ${messageOf(error)}\nChoose another --host or --port.`)
  })
  const isOnAllAddresses = [ALL_ADDRESSES, '::'].includes((server.address() as AddressInfo).address)
  const addresses = isOnAllAddresses
    ? [formatUrl('localhost', port), ...listNetworkHosts().map((it) => `Network: ${formatUrl(it, port)}`)]
    : [formatUrl(host, port)]
  printOutput(`Whitewater is running at ${addresses.join('\n')}\nPress Ctrl+C to stop it.`)
  return server
}

/** Answers with compressed files. A browser may keep those with a hash in their name, and must revalidate the others. */
function createFileHandler(folder: string): RequestListener {
  const hashedFolder = resolve(folder, 'assets') + sep
  const sendFile = serveStatic(folder, {
    redirect: false,
    setHeaders(response, path) {
      response.setHeader('Cache-Control', path.startsWith(hashedFolder) ? KEEP_FOR_A_YEAR : 'no-cache')
      response.setHeader('Vary', 'Accept-Encoding') // `compression` leaves it out of a 304.
    },
  })
  // Its types ask for Express, but it needs only Node's request and response.
  const compress = compression({
    // A range counts the bytes of the uncompressed file.
    filter: (request, response) => response.statusCode === 200 && compression.filter(request, response),
  }) as typeof sendFile
  return (request, response) =>
    compress(request, response, () =>
      sendFile(request, response, (error) => sendError(response, error?.status ?? 404)),
    )
}

function sendError(response: ServerResponse, status: number): void {
  if (response.headersSent) return void response.destroy()
  // The headers of the file, such as its length, may already be set.
  for (const name of response.getHeaderNames()) response.removeHeader(name)
  response.writeHead(status, { 'Cache-Control': 'no-store' }).end()
}

const formatUrl = (host: string, port: number): string =>
  `http://${host.includes(':') ? `[${host}]` : host}:${port}/`

/** Lists this computer's IPv4 addresses, other than loopback. */
const listNetworkHosts = (): string[] =>
  Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address)
