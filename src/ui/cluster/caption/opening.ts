import { t } from '#core/i18n/translate.ts'

/** Returns the first caption of a cluster without a leader. It has little more than two seconds to be read. */
export const describeOpening = (serverCount: number): string =>
  serverCount === 5
    ? t('Five servers keep one log, even if some crash.')
    : t('The servers keep one log, even if some crash.')
