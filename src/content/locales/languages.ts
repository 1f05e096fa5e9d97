/// <reference path="./po.d.ts" />
import { type Catalog, SOURCE_CATALOG } from '#core/i18n/translate.ts'

/** A language in which the page can be shown. */
export interface Language {
  /** A BCP 47 language tag. It is also the name of the catalog file and the value of `?lang=`. */
  readonly locale: string
  /** The language's name in that language. */
  readonly name: string
  /** Downloads the translations. Rejects if the download fails. */
  readonly load: () => Promise<CatalogFile>
}

/** A file of translations. */
export interface CatalogFile extends Pick<Catalog, 'messages'> {
  /**
   * Set if the build has split the translations into several files. Maps the URL of each JavaScript chunk to the URLs
   * of the further translation files that the chunk needs.
   */
  readonly filesByChunk?: Readonly<Record<string, readonly string[]>>
}

/** The language that is shown if none of the user's is available. */
export const DEFAULT_LANGUAGE: Language = { locale: 'en', name: 'English', load: async () => SOURCE_CATALOG }

/** The available languages, in menu order. To add one, see docs/translating.md. */
export const LANGUAGES: readonly Language[] = [
  DEFAULT_LANGUAGE,
  { locale: 'zh-CN', name: '简体中文', load: () => import('./zh-CN.po') },
]

/**
 * Returns the first available language among the BCP 47 tags in `preferred`, or else English. Regions are ignored, but
 * scripts are not: `zh` and `zh-SG` select Simplified Chinese, and `zh-TW` does not. Malformed tags are skipped.
 */
export function matchLanguage(preferred: readonly string[], languages = LANGUAGES): Language {
  for (const tag of preferred) {
    const match =
      languages.find(({ locale }) => locale === tag) ??
      languages.find(({ locale }) => languageAndScript(locale) === languageAndScript(tag))
    if (match !== undefined) return match
  }
  return DEFAULT_LANGUAGE
}

/** Returns a tag's language and likely script, such as `zh-Hans`, or `null` if the tag is malformed. */
function languageAndScript(tag: string): string | null {
  try {
    const { language, script } = new Intl.Locale(tag.replaceAll('_', '-')).maximize()
    return `${language}-${script}`
  } catch {
    return null
  }
}
