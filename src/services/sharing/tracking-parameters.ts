/** Matches a `name=value` that social networks, advertisers and mailing lists append to the links that they pass on. */
const TRACKING_PARAMETER =
  /^((utm|mc|mtm|pk|hsa|gad|oly|vero)_\w+|\w*clk?id|[gw]braid|_{1,2}(ga|gl|hs\w+)|igsh(id)?|si|spm|mkt_tok|li_fat_id|mibextid|srsltid|trk|ref_(src|url)|share_(source|medium)|vd_source|isappinstalled)(=|$)/i

/**
 * Returns a URL's query, with its `?`, without the known tracking parameters. The rest keeps its exact spelling, which
 * a host may have signed.
 */
export function removeTrackingParameters(search: string): string {
  const kept = search
    .slice(1)
    .split('&')
    .filter((parameter) => !TRACKING_PARAMETER.test(parameter))
    .join('&')
  return kept && `?${kept}`
}
