/** Return a percentage, rounded down to one decimal as on the public site, so that 99.99 never shows as 100. */
export const rateOf = (part: number, all: number): number => Math.floor((1000 * part) / all) / 10

export const percent = (part: number, all: number): string => (all ? `${rateOf(part, all).toFixed(1)}%` : '—')
