import { afterEach, expect, test, vi } from 'vitest'
import { computed, effectScope } from 'vue'
import { syncClock, useNow } from '../src/time/clock'

afterEach(() => vi.useRealTimers())

test('an open page notices that a deadline has come, by waiting or from a later answer', () => {
  vi.useFakeTimers()
  syncClock('2026-03-02T08:00:00Z')
  const scope = effectScope()
  const clock = scope.run(() => useNow())!
  const passed = computed(() => ['2026-03-02T08:01Z', '2026-04-02T08:00Z'].map(at => clock.value >= Date.parse(at)))
  expect(passed.value).toEqual([false, false])

  vi.advanceTimersByTime(60_000)
  expect(passed.value).toEqual([true, false])

  syncClock('2026-04-02T08:00:00Z')
  vi.advanceTimersByTime(1000)
  expect(passed.value).toEqual([true, true])

  scope.stop()
  expect(vi.getTimerCount()).toBe(0)
})
