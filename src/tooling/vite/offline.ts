import type { Plugin } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'

/** Builds the service worker and injects the list of files to precache. The app registers the worker itself. */
export const serviceWorkerPlugin = (): Plugin[] =>
  VitePWA({
    // The generated worker would delete the chunks that a lecture in another tab has yet to load.
    strategies: 'injectManifest',
    srcDir: 'src/app/service-worker',
    // Installed workers check this URL for updates, so it must never change.
    filename: 'service-worker.ts',
    injectRegister: false,
    manifest: false, // It is in public/.
    injectManifest: {
      rollupFormat: 'iife',
      globPatterns: ['**/*'],
      // Only other sites and link previews request these.
      globIgnores: ['raft-scenario.js', 'screenshot.png'],
    },
  })
