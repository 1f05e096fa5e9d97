import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { supportedBrowsers } from './as-script.ts'
import { markdown } from './markdown.ts'
import { oneFile, workersWithin } from './one-file.ts'

/** `npm run build:single`: the whole program as one page, which works opened from disk. */
export default defineConfig({
  base: './',
  publicDir: false,
  plugins: [react(), markdown(), supportedBrowsers(), workersWithin(), oneFile()],
  worker: { format: 'iife' },
  build: {
    outDir: 'dist-single',
    assetsInlineLimit: () => true,
    cssCodeSplit: false,
    minify: 'oxc',
    modulePreload: false,
    rolldownOptions: { output: { codeSplitting: false } },
  },
})
