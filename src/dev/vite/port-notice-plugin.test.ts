// @module-tag slow
import { createLogger, preview } from 'vite'
import { expect, onTestFinished, test } from 'vitest'
import { findFreePort } from '../../../e2e/support/free-port.mjs'
import { portNoticePlugin } from './port-notice-plugin.ts'

test('a server that finds its port taken starts anyway, and says where saved work is', async () => {
  const usualPort = Number(await findFreePort())
  expect(await startServer(usualPort)).toEqual({ port: usualPort, warnings: [] })

  const { port, warnings } = await startServer(usualPort)
  expect(port).not.toBe(usualPort)
  expect(warnings).toEqual([expect.stringMatching(`port ${usualPort} is still there.* port ${port}`)])
})

async function startServer(port: number) {
  const warnings: string[] = []
  const server = await preview({
    configFile: false,
    plugins: [portNoticePlugin()],
    preview: { host: '127.0.0.1', port },
    customLogger: { ...createLogger('silent'), warn: (text) => warnings.push(text) },
  })
  onTestFinished(() => server.close())
  return { port: Number(new URL(server.resolvedUrls?.local[0] ?? '').port), warnings }
}
