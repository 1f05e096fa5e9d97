// `npm run messages [-- LOCALE]`: brings the catalogs up to date with the source code, and starts one for LOCALE.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { CATALOG_FOLDER, compileCatalog, updateCatalog } from './catalog.ts'
import { extractAllMessages } from './extract.ts'

const uses = extractAllMessages()
const total = new Set(uses.map(({ key }) => key)).size
const existing = readdirSync(CATALOG_FOLDER).flatMap((name) =>
  name.endsWith('.po') ? [basename(name, '.po')] : [],
)

for (const locale of new Set([...existing, ...Intl.getCanonicalLocales(process.argv.slice(2))])) {
  const path = `${CATALOG_FOLDER}/${locale}.po`
  const text = updateCatalog(locale, existsSync(path) ? readFileSync(path, 'utf8') : '', uses)
  writeFileSync(path, text)
  console.log(`${path}: ${Object.keys(compileCatalog(text)).length} of ${total} messages are translated`)
}
