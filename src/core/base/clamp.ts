/** Limits a value to a range. The lower limit wins if they conflict. */
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))
