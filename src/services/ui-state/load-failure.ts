import { t } from '#core/i18n/translate.ts'

/** The error for a saved web page that was cut short. */
export const FILE_INCOMPLETE = t(
  /* id: fileIncomplete */ 'This file is incomplete. Download it again, or ask for a new copy.',
)

/** Says why code is missing. A saved web page downloads none, so there, the file must have been cut short. */
export const explainLoadFailure = (downloadError: string): string =>
  // Browser tests import this in Node, which has no `env`.
  import.meta.env?.MODE === 'single-file' ? FILE_INCOMPLETE : downloadError
