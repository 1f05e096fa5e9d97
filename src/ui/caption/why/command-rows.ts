import { groups } from 'd3-array'
import { formatCommandList } from '#content/narration/command-list.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { t } from '#core/i18n/translate.ts'
import type { Attempt, CommandRow } from '#narrator/about/client.ts'

/** Words a client's rows. Commands that fared alike share a line, so that a burst of them takes no more room. */
export const formatCommandRows = (rows: readonly CommandRow[]): { commands: string; state: string }[] =>
  groups(rows, ({ attempts }) => formatAttempts(attempts)).map(([state, alike]) => ({
    commands: formatCommandList(alike.map(({ command }) => command)),
    state,
  }))

function formatAttempts(attempts: readonly Attempt[]): string {
  const [first = '', ...later] = attempts.map(({ told, fate }) =>
    fate ? t('{told} ({fate})', { told: formatClaim(told), fate: formatClaim(fate) }) : formatClaim(told),
  )
  if (later.length === 0) return first
  const starts = later.flatMap((state, i) => (state === later[i - 1] ? [] : i))
  return starts.reduce(
    (earlier, start, i) =>
      t('{earlier}; {count, plural, one {sent again} other {sent # more times}}: {state}', {
        earlier,
        count: (starts[i + 1] ?? later.length) - start,
        state: later[start] ?? '',
      }),
    t('at first: {state}', { state: first }),
  )
}
