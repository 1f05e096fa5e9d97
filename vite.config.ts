import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { hostScript, supportedBrowsers } from './src/tooling/vite/as-script.ts'
import { linkPreview } from './src/tooling/vite/link-preview.ts'
import { markdown } from './src/tooling/vite/markdown.ts'
import { offline } from './src/tooling/vite/offline.ts'
import { policy } from './src/tooling/vite/policy.ts'
import { preload } from './src/tooling/vite/preload.ts'

// `npm run test:long` sets this: it runs the long searches (*.long.ts) instead of the quick tests.
const long = process.env['WHITEWATER_LONG'] === '1'

const PAGE = '{engine/client,services,ui,features,app,tooling}'
const filesIn = (folders: string) =>
  long ? [`src/${folders}/**/*.long.ts`] : [`src/${folders}/**/*.test.{ts,tsx}`]

export default defineConfig({
  base: './', // relative addresses, so the built page works from any folder
  plugins: [
    react(),
    markdown(),
    hostScript(),
    supportedBrowsers(),
    preload(),
    linkPreview(),
    policy(),
    offline(),
  ],
  // One file per worker: WebKit evaluates a worker's entry file again when a chunk imports it.
  worker: { format: 'es', rolldownOptions: { output: { codeSplitting: false } } },
  build: {
    outDir: 'dist',
    sourcemap: false,
    assetsInlineLimit: 0, // the page's policy allows no fonts as text
    minify: 'oxc',
    modulePreload: { polyfill: false },
    rolldownOptions: { input: ['index.html', 'embed.html'] },
  },
  test: {
    environment: 'node',
    // By default one processor is left idle.
    maxWorkers: '100%',
    // Simulations leave much garbage that is young: with more room it is collected less often.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64'],
    // Long enough for a busy machine: time is for the benchmarks to judge.
    testTimeout: long ? 3_600_000 : 60_000,
    projects: [
      // What the page is made of has state of its own, and some tests put other modules in place of its parts.
      { extends: true, test: { name: 'page', include: filesIn(PAGE) } },
      {
        extends: true,
        test: { name: 'core', include: filesIn('*'), exclude: filesIn(PAGE), isolate: false },
      },
    ],
  },
})
