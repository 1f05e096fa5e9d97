import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'

type RoleNames = Readonly<Record<ServerViewModel['role'], string>>

/** The name of each role, as it appears at the start of a label. */
export const ROLE_TITLES: RoleNames = {
  follower: t('Follower'),
  'pre-candidate': t('Pre-candidate'),
  candidate: t('Candidate'),
  leader: t('Leader'),
}

/** The name of each role, as it appears after other text. */
export const ROLE_NAMES: RoleNames = {
  follower: t('follower'),
  'pre-candidate': t('pre-candidate'),
  candidate: t('candidate'),
  leader: t('leader'),
}
