import { useState } from 'react'
import { useStore } from 'zustand'
import type { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import {
  getActionKind,
  getWaitingActionsStore,
  type QuickAction,
  sendsNewCommand,
} from '#services/actions/waiting-actions.ts'

/**
 * Whether entries have mattered in a run since it left its slide: a log has had one, or a command has been sent or has
 * waited. The result stays true through a rewind or an undo, until `isOffSlide` is false again.
 */
export function useNeedsLogs(run: Run, isOffSlide: boolean): boolean {
  const hasEntries = useStore(run.state, hasEntryOrCommand)
  const isWriteWaiting = useStore(getWaitingActionsStore(run), ({ actions }) => actions.some(isWrite))
  const [neededLogs, setNeededLogs] = useState(false)
  const needsLogs = isOffSlide && (neededLogs || hasEntries || isWriteWaiting)
  if (needsLogs !== neededLogs) setNeededLogs(needsLogs)
  return needsLogs
}

const hasEntryOrCommand = ({ frame }: RunState): boolean =>
  frame !== null &&
  (frame.servers.some(({ lastIndex }) => lastIndex > 0) ||
    frame.clients.some(({ pending }) => pending.length > 0))

const isWrite = (action: QuickAction): boolean =>
  sendsNewCommand(action) || ['sendTo', 'crashDuringWrite'].includes(getActionKind(action))
