import { t } from '#core/i18n/translate.ts'

/** The error message for a URL fragment that names no page. */
export const UNKNOWN_ADDRESS_MESSAGE = t(
  'There is no page at this address. Check that the address was typed or copied correctly.',
)
