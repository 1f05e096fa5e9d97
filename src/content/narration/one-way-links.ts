import type { OneWayLinks } from '#analysis/queries/obstacles.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { formatNodeList } from './node-list.ts'

/** Says in which direction a server's messages pass, as in `S3 can reach S1 and S2 but cannot hear from them.` */
export function describeOneWayLinks({ server, onlyReaches, onlyHears }: OneWayLinks): string {
  const toValues = (peers: readonly ServerId[]) => ({
    server: formatNodeName(server),
    peers: formatNodeList(peers),
    count: peers.length,
  })
  return joinSentences(
    onlyReaches.length === 0 ? '' : t(ONE_WAY_MESSAGES.onlyReaches, toValues(onlyReaches)),
    onlyHears.length === 0 ? '' : t(ONE_WAY_MESSAGES.onlyHears, toValues(onlyHears)),
  )
}

/** The sentence for each direction, not yet translated. Exported because the captions use the same sentences. */
export const ONE_WAY_MESSAGES = {
  onlyReaches: msg(
    /* id: onlyReaches */ '{server} can reach {peers} but cannot hear from {count, plural, one {it} other {them}}.',
  ),
  onlyHears: msg(
    /* id: onlyHears */ '{server} can hear from {peers} but cannot reach {count, plural, one {it} other {them}}.',
  ),
}
