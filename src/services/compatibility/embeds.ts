// Keeps the sites that embed the simulator working with the option and message names of earlier versions.

/**
 * Parses the query string of an embed, and converts the options that no longer exist. The state machines used
 * to have a panel, and are now drawn beside the logs. So `panel=state-machines` is dropped, and so is any
 * `logs` option that might hide them.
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
  /** The message's type. */
  readonly whitewater: string
  readonly steps?: unknown
  readonly stops?: unknown
}

/**
 * Returns the messages to post to the host page for `message`. A lesson's steps used to be called "stops", so
 * a `step` message is repeated as `stop`, and the `ready` message has its `steps` under both names.
 */
export function withFormerNames(message: EmbedMessage): EmbedMessage[] {
  if (message.whitewater === 'step') return [message, { ...message, whitewater: 'stop' }]
  if (message.whitewater === 'ready') return [{ ...message, stops: message.steps }]
  return [message]
}
