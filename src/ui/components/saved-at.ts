import { activeCatalog } from '#core/i18n/translate.ts'

/** Formats the day and time at which something was saved, given in ms since the Unix epoch. */
export const formatSavedAt = (savedAt: number): string =>
  new Date(savedAt).toLocaleString(activeCatalog().locale, {
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
