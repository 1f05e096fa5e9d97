import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { isPlanUnderWay } from '#services/actions/plan-state.ts'
import { findWorkingLeader } from '#services/actions/suggestions.ts'
import {
  cancelWaitingAction,
  getActionKind,
  getWaitingActionsStore,
  listRepeatableActions,
  sendsNewCommand,
} from '#services/actions/waiting-actions.ts'
import { type BarButton, pressBarButton } from '#services/commands/bar-buttons.ts'
import { Button, type ButtonProps } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { type ButtonLabels, formatLabels, formatWaitingLabels } from './button-labels.ts'
import './action-bar.css'

/** Returns one item for each press of a button whose action is still waiting to be performed. */
export function useWaitingActions(kind: BarButton['kind']) {
  const actions = listRepeatableActions(useStore(getWaitingActionsStore(useRun())))
  // A command keeps waiting when the slot of Send divides or joins.
  return actions.filter((action) => getActionKind(action) === kind || [action, kind].every(sendsNewCommand))
}

interface Props extends Partial<ButtonProps> {
  /** Supplies the labels and the action, unless `labels` and `onClick` replace them. */
  readonly button: BarButton
  readonly labels?: ButtonLabels
  /** Whether the button is only wide enough for two short words. */
  readonly isNarrow?: boolean
  /** Follows the label. */
  readonly children?: ReactNode
}

/**
 * A one-click button. While its action is waiting, the label says so, and another click cancels the action. Send
 * buttons are the exception: each further click queues one more command.
 */
export function ActionButton({
  button,
  labels = formatLabels(button),
  isNarrow = false,
  className = '',
  children,
  ...props
}: Props) {
  const run = useRun()
  const waitingActions = useWaitingActions(button.kind)
  const [waitingAction] = waitingActions
  const isSend = sendsNewCommand(button.kind) || button.kind === 'sendTo'
  const hasLeader = useThrottledRunState(({ frame }) => frame !== null && findWorkingLeader(frame) !== null)
  const wait = { count: waitingActions.length, hasLeader, isNarrow, isForPlan: isPlanUnderWay(run) }
  const [full, short] = waitingAction ? formatWaitingLabels(button, wait) : labels
  return (
    <Button
      className={`action-button ${className}`}
      singleClick={!isSend}
      aria-label={full}
      // The label of Send counts the commands that wait.
      data-meaning={isSend ? 'send' : undefined}
      data-action={button.kind}
      onClick={() =>
        waitingAction && !isSend ? cancelWaitingAction(run, waitingAction) : pressBarButton(run, button)
      }
      {...props}
      {...(waitingAction && {
        'data-waiting': true,
        title: isSend ? t('Press Esc to cancel') : t('Select it again to cancel'),
      })}
    >
      <span className="action-label" data-short={short}>
        <span>{full}</span>
      </span>
      {children}
    </Button>
  )
}
