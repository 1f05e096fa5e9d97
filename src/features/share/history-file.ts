import { listViolations } from '#analysis/queries/safety.ts'
import {
  formatHistoryAsJson,
  formatHistoryAsMermaid,
  formatHistoryAsText,
} from '#content/narration/export/history-export.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toScenarioFileName } from '#services/persistence/names.ts'
import { showToast } from '#services/ui-state/ui-store.ts'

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
  const violations = listViolations(frame?.safety.notes ?? [])
  const text =
    format === 'text'
      ? formatHistoryAsText(scenario, facts, violations)
      : format === 'json'
        ? formatHistoryAsJson(scenario, facts, violations)
        : formatHistoryAsMermaid(messages, facts, violations)
  const name = toScenarioFileName(scenario.name).replace('.whitewater.json', HISTORY_EXTENSIONS[format])
  downloadFile(name, text, 'text/plain')
  showToast(t('Saved as {name}', { name }))
}
