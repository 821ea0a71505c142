import { onScopeDispose, shallowRef, type ShallowRef } from 'vue'
import { now } from './clock'

/** Return the system's time, which goes on while its component is shown. What is computed from `now()` stands still. */
export function ticking(everyMs = 1000): Readonly<ShallowRef<number>> {
  const at = shallowRef(now())
  const timer = setInterval(() => (at.value = now()), everyMs)
  onScopeDispose(() => clearInterval(timer))
  return at
}
