/** The server's clock, which every response carries. A phone's clock may be wrong, and a demo runs on another day. */
import { onScopeDispose, shallowRef, type ShallowRef } from 'vue'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
export const DAY_MS = 24 * HOUR_MS

let deviceAheadMs = loadOffset()
let syncedAt = -Infinity

function loadOffset(): number {
  try {
    return Number(localStorage.clockAheadMs) || 0
  } catch {
    return 0
  }
}

/** Record how far this device's clock is ahead of the server's. */
export function syncClock(serverTime: string | null): void {
  const at = serverTime ? Date.parse(serverTime) : NaN
  if (Number.isNaN(at)) return
  deviceAheadMs = Date.now() - at
  syncedAt = performance.now()
  try {
    localStorage.clockAheadMs = deviceAheadMs
  } catch {
    // Storage is full or blocked. The next response carries the time again.
  }
}

/** Return whether the last sync was under a minute ago. After that, the device's clock may have been reset. */
export const isTimeKnown = (): boolean => performance.now() - syncedAt < MINUTE_MS

/** Convert a reading of the device's clock to server time. */
export const toServerTime = (deviceMs: number): number => deviceMs - deviceAheadMs

export const now = (): number => toServerTime(Date.now())

/** Return whether a timestamp is set and has passed. */
export const isPast = (at?: string | null): boolean => Date.parse(at ?? '') < now()

/** A reactive `now()`, updated while its component is mounted. */
export function useNow(everyMs = 1000): Readonly<ShallowRef<number>> {
  const at = shallowRef(now())
  const timer = setInterval(() => (at.value = now()), everyMs)
  onScopeDispose(() => clearInterval(timer))
  return at
}
