/** A gettext catalog, compiled by `catalogPlugin`. */
declare module '*.po' {
  export const messages: Readonly<Record<string, string>>
  /** The keys of the catalog's messages that have no usable translation. */
  export const untranslatedKeys: readonly string[]
}
