import { once } from 'node:events'
import { createServer as createTcpServer } from 'node:net'
import { createServer, type InlineConfig } from 'vite'
import { expect, onTestFinished, test } from 'vitest'
import { findFreePort } from '../../../e2e/support/free-port.mjs'
import { fixedPortPlugin } from './fixed-port-plugin.ts'

const configFor = (port: number): InlineConfig => ({
  configFile: false,
  logLevel: 'silent',
  plugins: [fixedPortPlugin()],
  optimizeDeps: { noDiscovery: true },
  server: { host: '127.0.0.1', port, watch: null },
})

test.for(['127.0.0.1', '::1'])(
  'the development server does not start while a program has its port on %s',
  async (host, { skip }) => {
    const port = Number(await findFreePort())
    const other = createTcpServer().listen(port, host)
    onTestFinished(() => void other.close())
    await once(other, 'listening').catch(() => skip('This computer has no such address.'))
    const server = await createServer(configFor(port))
    onTestFinished(() => server.close())
    await expect(server.listen()).rejects.toThrow(new RegExp(`Port ${port} .*run "npm run dev" again`, 's'))
  },
)

test('the development server starts on a free port, and keeps it when it restarts', async () => {
  const port = Number(await findFreePort())
  const server = await createServer(configFor(port))
  onTestFinished(() => server.close())
  await server.listen()
  await server.restart()
  expect(server.httpServer?.address()).toMatchObject({ port })
})
