// `npm run messages [-- LOCALE]`: brings the catalogs up to date with the source code, starts one for LOCALE, and
// lists the messages whose translation is missing or needs review.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { CATALOG_FOLDER } from './catalog.ts'
import { listContentMessages } from './content-messages.ts'
import { extractAllMessages } from './extract.ts'
import { mergeCatalog } from './merge.ts'
import { reportUnfinished } from './report.ts'

const uses = extractAllMessages()
const existingLocales = readdirSync(CATALOG_FOLDER).flatMap((name) =>
  name.endsWith('.po') ? [basename(name, '.po')] : [],
)
const requestedLocales = Intl.getCanonicalLocales(process.argv.slice(2))

for (const locale of new Set([...existingLocales, ...requestedLocales])) {
  const path = `${CATALOG_FOLDER}/${locale}.po`
  const text = mergeCatalog(locale, existsSync(path) ? readFileSync(path, 'utf8') : '', uses)
  writeFileSync(path, text)
  const { lines, totals } = reportUnfinished(locale, text, listContentMessages(locale))
  // In a new catalog, every message is missing, so only the totals are printed.
  if (existingLocales.includes(locale)) for (const line of lines) console.log(line)
  console.log(totals)
}
