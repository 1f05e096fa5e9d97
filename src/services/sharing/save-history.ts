import {
  formatHistoryAsJson,
  formatHistoryAsMermaid,
  formatHistoryAsText,
} from '../../content/narration/facts/history-export.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { downloadFile } from '../persistence/files.ts'
import { toScenarioFileName } from '../persistence/names.ts'
import { showToast } from '../ui-state/page.ts'

const HISTORY_EXTENSIONS = { text: '.txt', json: '.history.json', mermaid: '.mmd' } as const

/**
 * Downloads the run's events up to the displayed position as text, JSON or a Mermaid diagram. The start of a
 * very long run may be missing.
 */
export function downloadRunHistory(run: Run, format: keyof typeof HISTORY_EXTENSIONS): void {
  const { frame, scenario } = run.state.getState()
  const events = frame?.events ?? 0
  const facts = run.records.facts.slice(0, run.records.factsUpTo(events))
  const messages = run.records.messages.filter(({ event }) => event < events)
  const text =
    format === 'text'
      ? formatHistoryAsText(facts)
      : format === 'json'
        ? formatHistoryAsJson(facts)
        : formatHistoryAsMermaid(messages, facts)
  const name = toScenarioFileName(scenario.name).replace('.whitewater.json', HISTORY_EXTENSIONS[format])
  downloadFile(name, text, 'text/plain')
  showToast(`Saved as ${name}`)
}
