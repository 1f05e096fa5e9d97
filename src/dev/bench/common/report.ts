/** A limit on the measured value or, if `relative`, on its ratio to the baseline. */
export type Budget = ({ readonly min: number } | { readonly max: number }) & { readonly relative?: true }

/** How much worse than the baseline a result may be, as a fraction, before it counts as more than noise. */
export const TOLERANCE = 0.1
export const NO_HIGHER: Budget = { max: 1 + TOLERANCE, relative: true }
export const NO_LOWER: Budget = { min: 1 - TOLERANCE, relative: true }

/**
 * Prints a row of results, and sets the exit code if the current checkout misses its budget.
 * @param results The current checkout's value, followed by the baseline's if that was measured.
 */
export function report(name: string, results: readonly number[], budget?: Budget): void {
  const [value = Number.NaN, baseline] = results
  const format = (number?: number) => number?.toLocaleString('en', { maximumFractionDigits: 1 }) ?? ''
  const ratio = baseline === undefined ? undefined : value / baseline
  const cells = [format(value), format(baseline), ratio?.toFixed(2) ?? '']
  const checked = budget?.relative ? ratio : value
  if (budget !== undefined && checked !== undefined) {
    const limit = 'min' in budget ? `≥ ${budget.min}` : `≤ ${budget.max}`
    const isMet = 'min' in budget ? checked >= budget.min : checked <= budget.max
    cells.push(budget.relative ? `${limit} ×` : limit, isMet ? 'met' : 'MISSED')
    if (!isMet) process.exitCode = 1
  }
  printRow(name, ...cells)
}

export function printRow(name: string, ...cells: string[]): void {
  console.log(name.padEnd(52) + cells.map((cell) => cell.padStart(11)).join(''))
}
