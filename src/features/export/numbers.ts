/** A number as short as a picture needs it. */
export const number = (value: number, digits = 2): string => `${Number(value.toFixed(digits))}`
