import { onScopeDispose, shallowRef, watch } from 'vue'
import { errorMessage } from './action'

/** Run a search whenever its query changes, and drop outdated results. Nothing is stored: a query may be a name. */
export function useSearch<Result>(query: () => string, search: (query: string) => Promise<Result>, debounceMs = 0) {
  const data = shallowRef<Result | null>(null)
  const error = shallowRef('')
  let timer = 0

  async function refresh(): Promise<void> {
    const sent = query()
    try {
      const result = sent ? await search(sent) : null
      if (sent === query()) [data.value, error.value] = [result, '']
    } catch (cause) {
      if (sent === query()) [data.value, error.value] = [null, errorMessage(cause)]
    }
  }

  function schedule(text: string): void {
    clearTimeout(timer)
    timer = setTimeout(refresh, text ? debounceMs : 0)
  }

  watch(query, schedule, { immediate: true })
  onScopeDispose(() => clearTimeout(timer))
  return { data, error, refresh }
}
