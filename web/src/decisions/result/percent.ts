/** Return a percentage to one decimal, never rounding up to the `needed` share or to 100%. */
export function toPercent(part: number, whole: number, needed: number): number {
  if (!whole) return 0
  const rounded = Math.round((1000 * part) / whole)
  const misleads = [needed, 1].some(threshold => part / whole < threshold && rounded / 1000 >= threshold)
  return (misleads ? Math.floor((1000 * part) / whole) : rounded) / 10
}
