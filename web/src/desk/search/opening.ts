import { ref, watch } from 'vue'
import { account } from '../../session/session'

export const isSearchOpen = ref(false)
/** What was last typed. It may be a name, so it stays in memory and ends with the session. */
export const searchText = ref('')

watch(
  () => account.value?.account_id,
  () => {
    searchText.value = ''
    isSearchOpen.value = false
  },
)
