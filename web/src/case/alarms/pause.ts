import { onScopeDispose, ref, type Ref } from 'vue'

/** A tap or a key that was meant for the danger before must not answer the next one. */
const READING_MS = 700

/** The moment after something else has come under the dispatcher's finger, in which no answer is taken. */
export function usePause(): { isPaused: Ref<boolean>; pause: () => void } {
  const isPaused = ref(false)
  let timer: ReturnType<typeof setTimeout> | undefined
  onScopeDispose(() => clearTimeout(timer))
  function pause(): void {
    isPaused.value = true
    clearTimeout(timer)
    timer = setTimeout(() => (isPaused.value = false), READING_MS)
  }
  return { isPaused, pause }
}
