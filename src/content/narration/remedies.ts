import type { ServerId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './node-list.ts'

const MICROS_PER_MS = 1000

/** Something that the user can do to remove one lasting fault. A caption suggests it when the cluster is stuck. */
export type Remedy =
  | {
      readonly kind: 'restart' | 'resume' | 'shutDown' | 'resetClocks'
      readonly servers: readonly ServerId[]
    }
  | { readonly kind: 'heal' | 'stopLoss' | 'usePreVote' | 'sendCommand' }
  /** Servers should keep `count` entries after a snapshot. */
  | { readonly kind: 'retainEntries'; readonly count: number }
  /** Heartbeats should be `interval` µs apart. */
  | { readonly kind: 'shortenHeartbeats'; readonly interval: number }
  /** Election timeouts should range from `timeout` to `longestTimeout`, in µs. */
  | { readonly kind: 'raiseTimeouts'; readonly timeout: number; readonly longestTimeout: number }

/** Returns a noun phrase such as `restarting S3 and turning on PreVote`. */
export function formatRemedies(remedies: readonly Remedy[]): string {
  // This avoids the usual list formatter, which is for nouns. Chinese joins actions with different words than nouns,
  // and those words also keep the actions apart from a list of servers inside one of them.
  const actions = remedies.map(formatRemedy)
  const lastAction = actions.pop() ?? ''
  return actions.length === 0
    ? lastAction
    : t('{actions} and {lastAction}', { actions: joinPhrases(...actions), lastAction })
}

function formatRemedy(remedy: Remedy): string {
  switch (remedy.kind) {
    case 'restart':
      return t('restarting {servers}', { servers: formatNodeList(remedy.servers) })
    case 'resume':
      return t('resuming {servers}', { servers: formatNodeList(remedy.servers) })
    case 'shutDown':
      return t('shutting down {servers}', { servers: formatNodeList(remedy.servers) })
    case 'resetClocks':
      return t('setting the clock speed of {servers} to 100%', { servers: formatNodeList(remedy.servers) })
    case 'heal':
      return t('healing the network')
    case 'stopLoss':
      return t('setting the loss to 0%')
    case 'usePreVote':
      return t('turning on PreVote')
    case 'sendCommand':
      return t('sending a command')
    case 'retainEntries':
      return t('keeping {count} entries after a snapshot', { count: remedy.count })
    case 'shortenHeartbeats':
      return t('sending heartbeats every {interval} ms', {
        interval: String(remedy.interval / MICROS_PER_MS),
      })
    case 'raiseTimeouts':
      return t('using election timeouts of {min} to {max} ms', {
        min: String(remedy.timeout / MICROS_PER_MS),
        max: String(remedy.longestTimeout / MICROS_PER_MS),
      })
  }
}
