import type { Plugin } from 'vite'
import { adviseOnTakenPort, isPortTaken } from '#cli/port.ts'

/** Stops the development server if its port is taken, and says what to do. Vite would take the next free one. */
export const fixedPortPlugin = (): Plugin => ({
  name: 'whitewater-fixed-port',
  config: () => ({ server: { strictPort: true } }),
  configureServer(server) {
    // This hook also runs for Vitest, which never listens, and for a restart, while the old server still has the port.
    const { listen } = server
    server.listen = async (port, isRestart) => {
      if (!isRestart) await requireFreePort(port ?? server.config.server.port)
      return listen(port, isRestart)
    }
  },
})

async function requireFreePort(port: number): Promise<void> {
  if (!(await isPortTaken(port))) return
  const message = adviseOnTakenPort(port, 'npm run dev', '-- --port')
  // Vite prints an error's stack, which would bury the advice.
  throw Object.assign(new Error(message), { stack: message })
}
