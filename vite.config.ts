import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { BUILD_CHECKS, compiledContentPlugin } from './src/dev/bundle/bundle.mjs'
import { TEST_TAGS } from './src/dev/test-sizes/tags.ts'
import { catalogPlugin } from './src/dev/vite/catalog-plugin.ts'
import { CHUNK_GROUPS, nameChunkFile } from './src/dev/vite/chunks.ts'
import { contentReloadPlugin } from './src/dev/vite/content-reload-plugin.ts'
import { fixedPortPlugin } from './src/dev/vite/fixed-port-plugin.ts'
import { hostedAddressPlugin } from './src/dev/vite/hosted-address-plugin.ts'
import { contentSecurityPolicyPlugin, linkPreviewPlugin } from './src/dev/vite/html-plugins.ts'
import { createLicensePlugins, FONT_PACKAGES } from './src/dev/vite/license-plugin.ts'
import { markdownPlugin } from './src/dev/vite/markdown-plugin.ts'
import { placeholderPlugin } from './src/dev/vite/placeholder-plugin.ts'
import { preloadPlugin } from './src/dev/vite/preload-plugin.ts'
import {
  browserSupportPlugin,
  embedScriptPlugin,
  serviceWorkerPlugin,
} from './src/dev/vite/script-plugins.ts'
import { singleFileCopyPlugin } from './src/dev/vite/single-file-copy-plugin.ts'
import { splitCatalogPlugin, workerStringsPlugin } from './src/dev/vite/split-catalog-plugin.ts'

const NO_SKELETONS = fileURLToPath(new URL('./src/dev/vite/no-skeletons.ts', import.meta.url))
const ISOLATED_TESTS = ['src/**/*.isolated.test.ts', 'src/**/*.test.tsx']
/**
 * The modules that the shared tests leave to Node, which runs them a fifth faster than Vite's module runner does. The
 * isolated tests need fresh copies instead, and watch mode would not notice a change to them.
 */
const NATIVE_MODULES = process.argv.includes('run')
  ? [/\/src\/(core|analysis|content|engine|narrator)\/(?!.*(\/src\/|testing\/|\.test\.)).*\.ts$/]
  : []
const testSize =
  (['full', 'long'] as const).find((size) => size === process.env['WHITEWATER_SIZE']) ?? 'quick'

// Workbox is in the service worker, which is built afterward.
const licenses = createLicensePlugins([
  ...FONT_PACKAGES,
  'workbox-precaching',
  'workbox-routing',
  'workbox-strategies',
])

export default defineConfig({
  base: './', // Relative URLs let the build work from any directory.
  plugins: [
    react({ jsxImportSource: '#jsx' }),
    markdownPlugin(),
    compiledContentPlugin(process.cwd()),
    contentReloadPlugin(),
    catalogPlugin(),
    splitCatalogPlugin(),
    embedScriptPlugin(),
    browserSupportPlugin(),
    placeholderPlugin(),
    preloadPlugin(),
    fixedPortPlugin(),
    hostedAddressPlugin(),
    linkPreviewPlugin(),
    contentSecurityPolicyPlugin(),
    licenses.emit,
    singleFileCopyPlugin(),
    serviceWorkerPlugin(),
  ],
  // Base UI's shim for React 17, and the parser of ICU skeletons, would add to the first download.
  resolve: {
    alias: [
      { find: /^use-sync-external-store\/shim$/, replacement: 'react' },
      { find: '@formatjs/icu-skeleton-parser', replacement: NO_SKELETONS },
    ],
  },
  // One file per worker: WebKit evaluates a worker's entry file again when a chunk imports it.
  worker: {
    format: 'es',
    plugins: () => [workerStringsPlugin(), licenses.collect, compiledContentPlugin(process.cwd())],
    rolldownOptions: { checks: BUILD_CHECKS, output: { codeSplitting: false } },
  },
  // The development server does not scan workers, and reloads the page when it meets a new dependency.
  optimizeDeps: { entries: ['*.html', 'src/tools/build-raft/worker/main.ts'] },
  build: {
    outDir: 'dist',
    sourcemap: false,
    reportCompressedSize: false,
    assetsInlineLimit: 0, // The Content Security Policy forbids data-URL fonts.
    minify: 'oxc',
    chunkSizeWarningLimit: 1400, // kB; `npm run test:startup` limits the chunks that matter
    modulePreload: { polyfill: false },
    rolldownOptions: {
      checks: BUILD_CHECKS,
      // Write a small constant's value wherever it is used, so that chunks need not import it from each other.
      optimization: { inlineConst: true },
      input: ['index.html', 'embed.html'],
      output: { chunkFileNames: nameChunkFile, codeSplitting: { groups: CHUNK_GROUPS } },
    },
  },
  test: {
    environment: 'node',
    // For `byTestSize` and `FUZZ_SEED`.
    provide: {
      testSize,
      fuzzSeed: Number(process.env['WHITEWATER_SEED'] ?? 1),
    },
    tags: TEST_TAGS,
    // A cached `#compiled/…` module would miss changes to the Markdown, and leave its lessons unable to load.
    fsModuleCache: false,
    // Generous, because speed is measured by the benchmarks.
    testTimeout: testSize === 'long' ? 3_600_000 : 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
    // By default one processor is left idle.
    maxWorkers: '100%',
    execArgv: [
      // Simulations allocate many short-lived objects, so a larger young generation reduces GC time.
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
      // Node's own `localStorage` would hide jsdom's.
      '--no-experimental-webstorage',
    ],
    // The reporter lists the files and tests that take longer than this, in milliseconds.
    slowTestThreshold: testSize === 'quick' ? 2000 : 15_000,
    // A project's files share their workers, so that packages load only once.
    isolate: false,
    projects: [
      {
        extends: true,
        test: {
          name: 'shared',
          include: ['src/**/*.test.ts'],
          exclude: ISOLATED_TESTS,
          server: { deps: { external: NATIVE_MODULES } },
        },
      },
      {
        extends: true,
        test: {
          name: 'isolated',
          include: ISOLATED_TESTS,
          environment: 'jsdom',
          setupFiles: 'src/dev/testing/isolate-file.ts',
        },
      },
    ],
  },
})
