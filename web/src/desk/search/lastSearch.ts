import { ref, watch, type Ref } from 'vue'
import { account } from '../../session/session'

const search = ref('')
watch(
  () => account.value?.account_id,
  () => (search.value = ''),
)

/** The search text, restored by Back. It may contain a name, so the history state holds only a flag. */
export function useLastSearch(): Ref<string> {
  if (!history.state?.hasSearch) search.value = ''
  history.replaceState({ ...history.state, hasSearch: true }, '')
  return search
}
