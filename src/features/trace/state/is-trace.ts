/** So much of a file's beginning is enough to tell. */
export const TRACE_SNIFF_BYTES = 20_000

/**
 * Whether a file holds a trace. Scenarios and lectures are one JSON object; a trace has one in each line, or is named as
 * a log.
 */
export function isTraceFile(name: string, beginning: string): boolean {
  if (/\.(ndjson|jsonl|log)$/i.test(name)) return true
  const [first = '', second = ''] = beginning.split('\n').filter((line) => line.trim() !== '')
  return second.startsWith('{') && isJsonObject(first)
}

function isJsonObject(text: string): boolean {
  try {
    return text.startsWith('{') && typeof JSON.parse(text) === 'object'
  } catch {
    return false
  }
}
