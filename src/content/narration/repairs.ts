import type { ServerId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './sentence.ts'

/** Something that the user can do to remove one lasting fault. Timeouts are in µs. */
export type Repair =
  | { readonly kind: 'restart' | 'resume' | 'resetClocks'; readonly servers: readonly ServerId[] }
  | { readonly kind: 'heal' | 'stopLoss' | 'usePreVote' }
  | { readonly kind: 'raiseTimeouts'; readonly timeout: number; readonly longestTimeout: number }

/** Returns a noun phrase such as `restarting S3 and turning on PreVote`. */
export function formatRepairs(repairs: readonly Repair[]): string {
  // `formatList` is for nouns. Chinese joins actions with other words, which also keeps them apart from a list of servers.
  const others = repairs.map(formatRepair)
  const lastAction = others.pop() ?? ''
  return others.length === 0
    ? lastAction
    : t('{actions} and {lastAction}', { actions: joinPhrases(...others), lastAction })
}

function formatRepair(repair: Repair): string {
  switch (repair.kind) {
    case 'restart':
      return t('restarting {servers}', { servers: formatNodeList(repair.servers) })
    case 'resume':
      return t('resuming {servers}', { servers: formatNodeList(repair.servers) })
    case 'resetClocks':
      return t('setting the clock speed of {servers} to 100%', { servers: formatNodeList(repair.servers) })
    case 'heal':
      return t('healing the network')
    case 'stopLoss':
      return t('setting the loss to 0%')
    case 'usePreVote':
      return t('turning on PreVote')
    case 'raiseTimeouts':
      return t('using election timeouts of {min} to {max} ms', {
        min: String(repair.timeout / 1000),
        max: String(repair.longestTimeout / 1000),
      })
  }
}
