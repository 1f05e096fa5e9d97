// What is stored of each program, under its ID. The user's own program, each example, each link and each student's
// homework have different IDs, so that opening one never replaces another.

import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { declareWork } from '#services/storage/eviction.ts'
import { toFields, toList, unite } from '#services/storage/merges.ts'
import { declareStored } from '#services/storage/stored-value.ts'

/** The ID of a student's program has dots. Their homework is theirs, and stays out of the computer's backup. */
const backup = { includes: (id: string): boolean => /^[\w-]+$/.test(id) }

/** A version of a program that was replaced as a whole. */
export interface EarlierProgram {
  readonly source: string
  /** In ms since the epoch. */
  readonly savedAt: number
}

const uniteVersions = (own: readonly EarlierProgram[], other: readonly EarlierProgram[]): EarlierProgram[] =>
  unite([own, other], ({ source }) => source)

/** A program's earlier versions, newest first. */
export const earlierPrograms = declareStored({
  key: 'whitewater.program.earlier.',
  parse: (json) => toList(json).filter(isEarlierProgram),
  merge: uniteVersions,
  backup,
})

/** A program's source. If there are two, the other goes among the earlier versions. */
export const programSources = declareWork({
  key: 'whitewater.program.source.',
  merge(own: string | null, other, id) {
    const versions = earlierPrograms.get(id)
    if (other !== null && other !== own && !versions.some(({ source }) => source === other))
      earlierPrograms.set([{ source: other, savedAt: Date.now() }, ...versions], id)
    return own
  },
  backup: {
    ...backup,
    name: t('code from Build Raft'),
    isOverruled: (merged, backedUp) => merged !== backedUp,
    offer: {
      notice: t(
        /* id: backupCodeDiffers */ 'Its code does not replace yours, but the menu beside Run can restore it.',
      ),
      label: t('Open Build Raft'),
      open: () => navigate(BUILD_URL_FRAGMENT),
    },
  },
})

/** The number of the stage that was last open. */
export const openStages = declareStored({ key: 'whitewater.program.stage.', backup })

/** The number of the last stage that the program has passed. */
export const passedStages = declareStored({ key: 'whitewater.program.passed.', backup })

function isEarlierProgram(json: unknown): json is EarlierProgram {
  const { source, savedAt } = toFields(json)
  return typeof source === 'string' && Number(savedAt) > 0
}
