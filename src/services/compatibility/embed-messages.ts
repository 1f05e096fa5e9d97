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
