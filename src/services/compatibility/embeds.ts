// The options and messages of earlier embeds, which other people's pages still use.

/**
 * Parses the query string of an embed, and converts the options that no longer exist. `panel=state-machines` now shows
 * the logs, where each row ends in its server's state machine.
 */
export function upgradeEmbedQuery(query: string): URLSearchParams {
  const params = new URLSearchParams(query)
  if (params.get('panel') === 'state-machines') {
    params.delete('panel')
    params.delete('logs')
  }
  return params
}

interface EmbedMessage {
  readonly whitewater: string
  readonly steps?: unknown
  readonly stops?: unknown
}

/** Returns what an embed posts for `message`, so that pages that still call a step a "stop" keep working. */
export function withFormerNames(message: EmbedMessage): EmbedMessage[] {
  if (message.whitewater === 'step') return [message, { ...message, whitewater: 'stop' }]
  return [message.whitewater === 'ready' ? { ...message, stops: message.steps } : message]
}
