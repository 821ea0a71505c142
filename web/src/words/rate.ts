/** Return a rate in percent. It is rounded down to one decimal, as on the public site, so that only all is 100%. */
export const rateOf = (part: number, all: number): number => Math.floor((1000 * part) / all) / 10

export const percent = (part: number, all: number): string => (all ? `${rateOf(part, all).toFixed(1)}%` : '—')
