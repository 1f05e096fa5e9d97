/** A gettext catalog, compiled by `catalogPlugin`. */
declare module '*.po' {
  export const messages: Readonly<Record<string, string>>
}
