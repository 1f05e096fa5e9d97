import { expectLabToRun } from '../support/lab-smoke.ts'
import { startStaticServer } from '../support/serve.mjs'
import { DIST_DIR, test } from '../support/test.ts'

test.use({ expectedErrors: /wasm streaming compile failed|falling back to ArrayBuffer/ })

test('Build Raft runs on a host that does not know the MIME type of WebAssembly', async ({ page }) => {
  const site = await startStaticServer(DIST_DIR, 0, { mimeTypes: { '.wasm': 'text/plain' } })
  try {
    await expectLabToRun(page, site.url)
  } finally {
    await page.close()
    site.close()
  }
})
