import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'

/** A button's label, and a part of it that stands in where there is little space. */
export type ButtonLabels = readonly [full: string, short: string]

/** Returns the labels of a one-click button. */
export function formatLabels(button: BarButton): ButtonLabels {
  const values = { server: 'server' in button ? formatNodeName(button.server) : '' }
  switch (button.kind) {
    case 'send':
      return [t('Send a command'), t('Send')]
    case 'sendTo':
      return [t('Send to {server}', values), t('To {server}', values)]
    case 'sendToMajority':
      return [t('Send to majority'), t('To majority')]
    case 'retry':
      return [t('Retry {command}', { command: formatCommandAsInLog(button.command) }), t('Retry')]
    case 'crashLeader':
      return [t('Crash the leader'), t('Crash')]
    case 'crashAny':
      return [t('Crash a server…'), t('Crash')]
    case 'restart':
      return [t('Restart {server}', values), t('Restart')]
    case 'split':
      return [t('Split the network'), t('Split')]
    case 'heal':
      return [t('Heal the network'), t('Heal')]
  }
}

interface Wait {
  /** How often the button was pressed. */
  readonly count: number
  /** Whether there is a working leader. An action still waits then, until the victory's caption has been read. */
  readonly hasLeader: boolean
  /** Whether the button is only wide enough for two short words. */
  readonly isNarrow: boolean
  /** Whether it waits for the end of a directed action. */
  readonly isForPlan?: boolean
}

/** Returns the labels of a button whose action is waiting. */
export function formatWaitingLabels({ kind }: BarButton, wait: Wait): ButtonLabels {
  const { count, hasLeader, isNarrow, isForPlan } = wait
  const short = count > 1 ? t('{count} queued', { count }) : t('Waiting…')
  if (isForPlan) return [short, short]
  if (kind === 'heal') return [t('Healing after the write…'), short]
  if (count > 1 || hasLeader || kind === 'retry') return [short, short]
  return [isNarrow ? t('Awaiting leader…') : t('Waiting for a leader…'), short]
}
