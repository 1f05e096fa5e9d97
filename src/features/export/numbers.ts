/** Formats a number with at most `digits` decimals and no trailing zeros. */
export const formatSvgNumber = (value: number, digits = 2): string => `${Number(value.toFixed(digits))}`
