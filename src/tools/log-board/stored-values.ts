import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { LOG_BOARD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { toFields } from '#services/storage/merges.ts'
import { declareStored } from '#services/storage/stored-value.ts'

/** The logs that were last edited, in the form that the URL uses. */
export const lastBoard = declareStored<string | null>({
  key: 'whitewater.board',
  backup: {
    name: t('a log board'),
    offer: {
      notice: t(/* id: backupBoardDiffers */ 'Its log board does not replace yours.'),
      label: t('Open its log board'),
      open: (logs) => navigate(`${LOG_BOARD_URL_FRAGMENT}/${logs}`),
    },
  },
})

/**
 * The undo history of the boards that were copied from a run and edited, in the form that the URL uses. The latest
 * version is last. They are kept apart from `lastBoard`, so that neither replaces the other.
 */
export const copiedBoardHistory = declareStored({
  key: 'whitewater.board-copies',
  isPerTab: true,
  parse: (json): readonly string[] =>
    Array.isArray(json) ? json.filter((logs) => typeof logs === 'string') : [],
})

/** Text that cannot be read yet. It is kept for a reload, with the URL where it was entered. */
export const boardDraft = declareStored({ key: 'whitewater.board-draft', isPerTab: true, parse: toFields })
