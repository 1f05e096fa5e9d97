/** How many bytes from the start of a file `isTraceFile` needs. */
export const TRACE_FILE_DETECTION_BYTES = 20_000

/**
 * Guesses whether a file is a trace: it has a log or gzip extension, or one JSON object per line. Scenario
 * and experiment files hold a single object.
 */
export function isTraceFile(name: string, beginning: string): boolean {
  if (/\.(ndjson|jsonl|log|gz)$/i.test(name)) return true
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
