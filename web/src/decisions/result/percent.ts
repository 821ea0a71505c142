/** Return a share in percent, to one decimal. It is rounded down where it would seem to reach `needed`, or all. */
export function percentOf(part: number, whole: number, needed: number): number {
  if (!whole) return 0
  const rounded = Math.round((1000 * part) / whole)
  const misleads = [needed, 1].some(bar => part / whole < bar && rounded / 1000 >= bar)
  return (misleads ? Math.floor((1000 * part) / whole) : rounded) / 10
}
