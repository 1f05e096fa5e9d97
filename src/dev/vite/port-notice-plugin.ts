import type { Plugin, PreviewServer, ViteDevServer } from 'vite'

/**
 * Warns in the terminal if the server's port was taken and Vite chose another. A browser keeps separate storage for
 * each port, so the user's saved work seems to be gone.
 */
export const portNoticePlugin = (): Plugin => ({
  name: 'whitewater-port-notice',
  configureServer: (server) => warnIfPortDiffers(server, server.config.server.port),
  configurePreviewServer: (server) => warnIfPortDiffers(server, server.config.preview.port),
})

function warnIfPortDiffers({ httpServer, config }: PreviewServer | ViteDevServer, usualPort: number): void {
  httpServer?.once('listening', () => {
    const address = httpServer.address()
    if (typeof address === 'object' && address !== null && address.port !== usualPort)
      config.logger.warn(describePortChange(usualPort, address.port))
  })
}

const describePortChange = (usualPort: number, port: number): string => `
Saved work belongs to one browser and one address. Anything that you saved on
port ${usualPort} is still there, but does not appear on port ${port}.
To get it back, stop the program that uses port ${usualPort}, and start Whitewater again.
To move it, choose Share > "Web page or file" > "Save to file" there, and Teach > "Open file…" here.
`
