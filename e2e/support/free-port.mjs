import { once } from 'node:events'
import { createServer } from 'node:net'

/** Returns an unused TCP port as a string, so that concurrent test runs do not collide. */
export async function findFreePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  server.close()
  return typeof address === 'object' && address !== null ? String(address.port) : '4179'
}
