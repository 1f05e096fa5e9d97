import {
  formatHistoryAsJson,
  formatHistoryAsMermaid,
  formatHistoryAsText,
} from '../../content/narration/facts/history-export.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { download } from '../persistence/files.ts'
import { fileName } from '../persistence/names.ts'
import { say } from '../ui-state/page.ts'

const ENDINGS = { text: '.txt', json: '.history.json', mermaid: '.mmd' } as const

/** Saves what has happened up to the moment on the screen. Of a very long run the earliest part is no longer known. */
export function saveHistory(run: Run, as: keyof typeof ENDINGS): void {
  const { frame, scenario } = run.state.getState()
  const events = frame?.events ?? 0
  const facts = run.records.facts.slice(0, run.records.factsUpTo(events))
  const messages = run.records.messages.filter(({ event }) => event < events)
  const text =
    as === 'text'
      ? formatHistoryAsText(facts)
      : as === 'json'
        ? formatHistoryAsJson(facts)
        : formatHistoryAsMermaid(messages, facts)
  const name = fileName(scenario.name).replace('.whitewater.json', ENDINGS[as])
  download(name, text, 'text/plain')
  say(`Saved as ${name}`)
}
