import { afterAll, vi } from 'vitest'

declare function setImmediate(callback: (value?: unknown) => void): void
declare const process: { getActiveResourcesInfo(): string[] }

// What nobody awaits, such as saving a draft, must end while there still is a window. IndexedDB works in immediates.
afterAll(async () => {
  vi.useRealTimers()
  await vi.dynamicImportSettled()
  while (process.getActiveResourcesInfo().includes('Immediate')) await new Promise(resolve => setImmediate(resolve))
})
