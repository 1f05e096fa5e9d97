/** What importing a gettext translation file, such as `zh-CN.po`, gives. The build's `catalogPlugin` compiles it. */
declare module '*.po' {
  /** The translations, by message key: the English text, preceded by its gettext context if it has one. */
  export const messages: Readonly<Record<string, string>>
  /** The keys of the catalog's messages that have no usable translation. */
  export const untranslatedKeys: readonly string[]
}
