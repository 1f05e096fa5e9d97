import { once } from 'node:events'
import { createServer } from 'node:net'

/** A free port, so that two runs do not meet. */
export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  server.close()
  return typeof address === 'object' && address !== null ? String(address.port) : '4179'
}
