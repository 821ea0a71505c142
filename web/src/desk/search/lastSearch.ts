import { ref, watch, type Ref } from 'vue'
import { account } from '../../session/session'

const search = ref('')
watch(
  () => account.value?.account_id,
  () => (search.value = ''),
)

/** Return the words of the search, which Back brings again. They may name somebody, so the history only gets a mark. */
export function useLastSearch(): Ref<string> {
  if (!history.state?.hasSearch) search.value = ''
  history.replaceState({ ...history.state, hasSearch: true }, '')
  return search
}
