// Translates the app's text into the user's language. Messages are written in English in the source code, in ICU
// MessageFormat syntax. A catalog holds one language's translations, keyed by the English. See docs/translating.md.
//
// It is safe to call `t` in a module-level constant: the page and each worker activate a catalog before they evaluate
// any other module, a lazily loaded chunk of code waits for its own translations, and the language cannot change
// without a reload.

import { IntlMessageFormat } from 'intl-messageformat'

/** The translations for one language. */
export interface Catalog {
  /** A BCP 47 language tag, such as `zh-CN`. */
  readonly locale: string
  /**
   * Translations by the key that `messageKey` returns. Messages that are missing are shown in English. The page adds
   * more translations with each chunk of code that it loads.
   */
  readonly messages: Readonly<Record<string, string>>
}

/** The language in which messages are written. It needs no translations. */
export const SOURCE_CATALOG: Catalog = { locale: 'en', messages: {} }

/** Values for a message's placeholders. A number is printed as is, unless it is the `#` of a plural. */
export type MessageValues = Readonly<Record<string, string | number | boolean>>

/** Values for a message's placeholders, and a function for each of its tags that wraps the tag's content. */
export type RichMessageValues<Part> = Readonly<
  Record<string, string | number | boolean | Part | ((content: (string | Part)[]) => Part)>
>

let catalog = SOURCE_CATALOG
/** The parsed translations of the active catalog, by English message. Filled on first use. */
const formatters = new Map<string, IntlMessageFormat>()

/** Sets the language of all messages that are formatted from now on. */
export function activateCatalog(next: Catalog): void {
  catalog = next
  formatters.clear()
}

/** Calls `callback` with `temporary` as the active catalog, and returns its result. `callback` must be synchronous. */
export function withCatalog<Result>(temporary: Catalog, callback: () => Result): Result {
  const previous = catalog
  activateCatalog(temporary)
  try {
    return callback()
  } finally {
    activateCatalog(previous)
  }
}

/**
 * Makes the browser load its number formats and plural rules now, which takes about 100 ms on a phone. Otherwise,
 * the first message with values waits for them.
 */
export function loadLocaleData(): void {
  new IntlMessageFormat('{count, plural, other {#}}', catalog.locale).format({ count: 0 })
}

/** Returns the active catalog. Pass its `locale` to `Intl` formatters. */
export const activeCatalog = (): Catalog => catalog

/**
 * Translates a message and fills in its placeholders: `t('{server} voted in term {term}.', { server, term })`.
 * @param message A string literal, or a string that was marked with `msg`. Without `values`, it is plain text.
 * @throws If `values` lacks one of the message's placeholders.
 */
/* @__NO_SIDE_EFFECTS__ */
export function t(message: string, values?: MessageValues): string {
  return values === undefined ? lookUp(message, message) : tParts<never>(message, values).join('')
}

/**
 * Translates a short message whose English is ambiguous, such as "Step" as a noun and as a verb. `context` tells
 * the translator which meaning is intended, and is not shown.
 */
/* @__NO_SIDE_EFFECTS__ */
export function tInContext(context: string, message: string): string {
  return lookUp(messageKey(message, context), message)
}

/**
 * Like `t`, but for a message with tags such as `<b>…</b>` or with values that are not text. Returns its text and
 * the other parts in the translation's order.
 */
export function tParts<Part>(message: string, values: RichMessageValues<Part>): (string | Part)[] {
  let formatter = formatters.get(message)
  if (formatter === undefined) {
    const translation = lookUp(message, message)
    // An untranslated message needs the English plural rules.
    const { locale } = translation === message ? SOURCE_CATALOG : catalog
    formatter = new IntlMessageFormat(translation, locale)
    formatters.set(message, formatter)
  }
  return formatter.formatToParts<Part>(values).map(({ value }) => value)
}

/**
 * Marks a message for extraction into the catalogs, but returns it in English. Use it for text that is also stored or
 * compared, and pass the result to `t` when it is shown.
 */
export const msg = <Message extends string>(message: Message): Message => message

/** Returns a message's key in a catalog. As in gettext, U+0004 separates the context from the message. */
export const messageKey = (message: string, context = ''): string =>
  context === '' ? message : `${context}\u0004${message}`

/** Returns the active catalog's translation for `key`, or `fallback` if that is missing or empty. */
const lookUp = (key: string, fallback: string): string =>
  (Object.hasOwn(catalog.messages, key) && catalog.messages[key]) || fallback
