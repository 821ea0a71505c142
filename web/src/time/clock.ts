/**
 * The time of the system, which is the one that counts: a phone's clock may be wrong, and a demonstration lives on
 * another day. Every answer of the API carries it.
 */
let aheadMs = remembered()
let learntAt = -Infinity

function remembered(): number {
  try {
    return Number(localStorage.clockAheadMs) || 0
  } catch {
    return 0
  }
}

/** Learn by how much this device's clock is ahead. */
export function learnTime(sent: string | null): void {
  const at = sent ? Date.parse(sent) : NaN
  if (Number.isNaN(at)) return
  aheadMs = Date.now() - at
  learntAt = performance.now()
  try {
    localStorage.clockAheadMs = aheadMs
  } catch {
    // Full, or not allowed: the next answer says it again.
  }
}

/** Return whether the system has said its time within the last minute: this device's clock may have been set since. */
export const isTimeKnown = (): boolean => performance.now() - learntAt < 60_000

/** Return a moment of this device's clock by the system's clock. */
export const systemTime = (deviceMs: number): number => deviceMs - aheadMs

export const now = (): number => systemTime(Date.now())

/** Return today in the district, or a day after it, as `2026-03-02`. */
export const localDay = (daysAhead = 0): string =>
  new Date(now() + (8 + 24 * daysAhead) * 3_600_000).toISOString().slice(0, 10)

/** Return whether there is such a moment, and it has passed. */
export const isPast = (at?: string | null): boolean => Date.parse(at ?? '') < now()
