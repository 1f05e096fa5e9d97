/** The z-score of a two-sided 95% confidence interval. */
const Z_95 = 1.96

/** Returns the 95% Wilson score interval for `hits` successes in `tried` trials. Both bounds are in [0, 1]. */
export function wilsonInterval(hits: number, tried: number): { readonly low: number; readonly high: number } {
  if (tried === 0) return { low: 0, high: 1 }
  const share = hits / tried
  const z = (Z_95 * Z_95) / tried
  const middle = (share + z / 2) / (1 + z)
  const halfWidth = (Z_95 * Math.sqrt((share * (1 - share)) / tried + z / (4 * tried))) / (1 + z)
  return { low: hits === 0 ? 0 : middle - halfWidth, high: hits === tried ? 1 : middle + halfWidth }
}
