import { useEffect, useState } from 'react'
import { DEFAULT_LANGUAGE } from '#content/locales/languages.ts'
import { getQueryLocale } from '#content/search/typed-query.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { explainLoadFailure } from '#services/ui-state/load-failure.ts'

/** The locales in which the course can be searched without a download. */
const searchableLocales = new Set([DEFAULT_LANGUAGE.locale, activeCatalog().locale])

/**
 * Lets the user search the course in a language other than the page's, by downloading that translation on demand.
 * Returns `null` if the course can be searched for `query`. Otherwise, returns a sentence to show in place of "no
 * results", which says that the download is under way or has failed. A change of the query retries a failed download.
 */
export function useQueryLanguage(query: string): string | null {
  const locale = getQueryLocale(query)
  // The value `loaded` only serves to cause a render, which then finds the locale in `searchableLocales`.
  const [outcome, setOutcome] = useState<'loaded' | 'failed' | null>(null)
  const pendingQuery = searchableLocales.has(locale) ? null : query
  useEffect(() => {
    if (pendingQuery === null) return
    trackWork(makeSearchable(getQueryLocale(pendingQuery))).then(
      () => setOutcome('loaded'),
      () => setOutcome('failed'),
    )
  }, [pendingQuery])
  if (pendingQuery === null) return null
  return outcome === 'failed'
    ? explainLoadFailure(
        t(
          /* id: searchLanguageFailed */ 'The search in this language could not be downloaded. Search in English, or check your connection and reload the page.',
        ),
      )
    : t('Searching…')
}

async function makeSearchable(locale: string): Promise<void> {
  const { loadSearchLanguage } = await import('#services/lessons/search-language.ts')
  await loadSearchLanguage(locale)
  searchableLocales.add(locale)
}
