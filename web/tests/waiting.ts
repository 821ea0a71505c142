import { vi } from 'vitest'

/** Vitest's own second is too short on a busy machine, where a lazy component is compiled during the wait. */
const PATIENCE_MS = 20_000

export const waitFor = <Value>(check: () => Value | Promise<Value>) => vi.waitFor(check, PATIENCE_MS)
export const waitUntil = <Value>(holds: () => Value | Promise<Value>) => vi.waitUntil(holds, PATIENCE_MS)
