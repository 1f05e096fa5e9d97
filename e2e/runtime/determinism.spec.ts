import { fileURLToPath } from 'node:url'
import { EXPECTED_CORPUS_STATE_HASHES } from '#core/check/testing/expected-hashes.ts'
import { bundleClassicScript } from '#dev/vite/script-plugins.ts'
import { expect, test } from '../support/test.ts'

test('history hashes from a browser worker match the values recorded in Node', async ({ page }) => {
  // Compiled for the same browsers, and with the same minifier, as the application.
  const script = await bundleClassicScript(
    fileURLToPath(new URL('../fixtures/corpus-worker.ts', import.meta.url)),
  )
  const hashes = await page.evaluate(
    (source) =>
      new Promise((resolve, reject) => {
        const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })))
        worker.onmessage = ({ data }) => resolve(data)
        worker.onerror = ({ message }) => reject(new Error(message))
      }),
    script,
  )
  expect(Object.keys(EXPECTED_CORPUS_STATE_HASHES).length).toBeGreaterThan(8)
  expect(hashes).toEqual(EXPECTED_CORPUS_STATE_HASHES)
})
