import type { OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'

/**
 * For each group of optional faults: its label, its name within a sentence, and what it consists of. The search dialog
 * and the command line both show these.
 */
export const OPTIONAL_FAULT_TEXT: Readonly<
  Record<OptionalFaultGroup, { label: string; name: string; detail: string }>
> = {
  sites: {
    label: t('Site failures'),
    name: t('site failures'),
    detail: t('A whole site crashes or is disconnected.'),
  },
  learners: { label: t('Learners'), name: t('learners'), detail: t('Learners are added and promoted.') },
  disks: { label: t('Slow disks'), name: t('slow disks'), detail: t('A disk slows down or stalls.') },
  'data-loss': {
    label: t('Data loss'),
    name: t('data loss'),
    detail: t('A disk loses data. This is outside Raft’s assumptions, so even correct Raft can fail.'),
  },
}

/** Says which optional faults a search tried. Returns an empty string for none. */
export const describeOptionalFaults = (groups: readonly OptionalFaultGroup[]): string =>
  groups.length === 0
    ? ''
    : joinSentences(
        t('Also tried: {faults}.', {
          faults: formatList(groups.map((group) => OPTIONAL_FAULT_TEXT[group].name)),
        }),
        groups.includes('data-loss') ? t('Data loss is outside Raft’s assumptions.') : '',
      )
