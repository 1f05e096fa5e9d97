import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { formatNodeList } from '#content/narration/node-list.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClusterDiagramTool, RunState } from '#engine/client/run/state.ts'
import { countHiddenActions, getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { findSelectedTarget, toPartitionGroups } from '#services/selection/selection.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { describeRecipients, formatTarget } from '../components/selectors/target-names.ts'

/**
 * An ARIA live region that announces the selection and the active tool, because keyboard shortcuts change
 * them without moving the focus. The captions have a separate region: selecting a message also pauses at an
 * event, and both must be announced.
 */
export function SelectionAnnouncer() {
  const run = useRun()
  const { state } = run
  // A directed action that has to wait leaves no button whose label could say so.
  const count = useStore(getWaitingActionsStore(run), countHiddenActions)
  const [text, setText] = useState('')
  useEffect(() => {
    setText(describeSelection(state.getState()) ?? '')
    return state.subscribe((current, before) => {
      if (ANNOUNCED_FIELDS.every((field) => current[field] === before[field])) return
      // Report an empty selection only if something has been announced before.
      setText((previous) => describeSelection(current) ?? (previous && t('Nothing is selected.')))
    })
  }, [state])
  return (
    <p className="visually-hidden" aria-live="polite" aria-atomic="true">
      {count > 0 ? joinSentences(text, t('{count} queued', { count })) : text}
    </p>
  )
}

const ANNOUNCED_FIELDS = ['selection', 'selectedLink', 'tool', 'draftPartition', 'draftRecipients'] as const

/** What to say for each tool that changes what a server's number key does. */
const TOOL_PROMPTS: Partial<Record<ClusterDiagramTool, string>> = {
  crash: t('Press a server’s number to crash or restart it.'),
  timeout: t('Press a server’s number to make it start an election.'),
  elect: t('Press a server’s number to elect it.'),
  write: t('Press a server’s number to give it the entry.'),
  partition: t('Press the numbers of the servers to split off.'),
}

/**
 * Describes the sides of a partition that is being chosen, or else the tool, or else the selection. Returns
 * `null` if there is none of these.
 */
function describeSelection(state: RunState): string | null {
  const { frame, tool, draftPartition } = state
  const sides = tool === 'partition' ? toPartitionGroups(draftPartition) : null
  if (sides !== null)
    return joinSentences(
      ...sides.map((side, i) =>
        t('Side {number}: {servers}.', { number: i + 1, servers: formatNodeList(side) }),
      ),
    )
  if (tool === 'write' && state.draftRecipients.length > 0) return describeRecipients(state.draftRecipients)
  const prompt = TOOL_PROMPTS[tool]
  if (prompt !== undefined) return prompt
  const target = findSelectedTarget(state)
  return frame && target && t('Selected: {name}.', { name: formatTarget(frame, target) })
}
