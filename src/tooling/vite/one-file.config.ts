import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { browserSupportPlugin } from './as-script.ts'
import { markdownPlugin } from './markdown.ts'
import { inlineWorkersPlugin, singleFilePlugin } from './one-file.ts'

/** `npm run build:single`: builds the app as a single HTML file that works from a `file:` URL. */
export default defineConfig({
  base: './',
  publicDir: false,
  plugins: [react(), markdownPlugin(), browserSupportPlugin(), inlineWorkersPlugin(), singleFilePlugin()],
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
