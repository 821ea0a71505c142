import { onScopeDispose, shallowRef, watch } from 'vue'
import { errorMessage } from './action'

/** Ask for what is typed, after a pause. Neither the words nor the answer are in an address or stored. */
export function useSearch<Answer>(typed: () => string, ask: (words: string) => Promise<Answer>, pauseMs = 0) {
  const answer = shallowRef<Answer | null>(null)
  const fault = shallowRef('')
  let timer = 0

  async function refresh(): Promise<void> {
    const words = typed()
    try {
      const found = words ? await ask(words) : null
      if (words === typed()) [answer.value, fault.value] = [found, '']
    } catch (error) {
      if (words === typed()) [answer.value, fault.value] = [null, errorMessage(error)]
    }
  }

  watch(
    typed,
    words => {
      clearTimeout(timer)
      timer = setTimeout(refresh, words ? pauseMs : 0)
    },
    { immediate: true },
  )
  onScopeDispose(() => clearTimeout(timer))
  return { answer, fault, refresh }
}
