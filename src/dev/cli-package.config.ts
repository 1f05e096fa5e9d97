// Bundles the CLI into `dist-cli` with a manifest of its own, so that it does not install the web app's dependencies.

import { readFileSync } from 'node:fs'
import { defineConfig } from 'rolldown'
import { BUILD_CHECKS, compiledContentPlugin } from './bundle/bundle.mjs'
import { createLicensePlugins } from './vite/license-plugin.ts'

const { name, version, description, license, type, engines } = JSON.parse(
  readFileSync('package.json', 'utf8'),
)
const manifest = { name, version, description, license, type, engines, bin: { whitewater: 'whitewater.js' } }

export default defineConfig({
  input: { whitewater: 'src/cli/whitewater.ts' },
  platform: 'node',
  checks: BUILD_CHECKS,
  output: { dir: 'dist-cli', cleanDir: true },
  plugins: [
    compiledContentPlugin(process.cwd()),
    createLicensePlugins().emit,
    {
      name: 'package-files',
      generateBundle() {
        this.emitFile({ type: 'asset', fileName: 'package.json', source: JSON.stringify(manifest, null, 2) })
        // The interpreter of `build-raft` loads this file from beside its own code.
        const wasm = readFileSync(
          'node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm',
        )
        this.emitFile({ type: 'asset', fileName: 'emscripten-module.wasm', source: wasm })
        for (const fileName of ['LICENSE', 'README.md'])
          this.emitFile({ type: 'asset', fileName, source: readFileSync(fileName) })
      },
    },
  ],
})
