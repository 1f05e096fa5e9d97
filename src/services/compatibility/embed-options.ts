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
