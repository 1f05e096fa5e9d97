import { t } from '#core/i18n/translate.ts'

/** Says why slides that are exported on a local address do not lead to the live lesson. */
export const NO_LINKS_MESSAGE = t(
  /* id: slidesHaveNoLinks */ 'Links to Whitewater are left out, because they would work only on this computer.',
)
