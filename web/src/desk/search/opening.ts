import { ref, watch } from 'vue'
import { isLocked } from '../../api/call'
import { account } from '../../session/session'

export const isSearchOpen = ref(false)
/** What was last typed. It may be a name, so it stays in memory and ends with the session. */
export const searchText = ref('')
/** Where the district's staff look for residents. */
export const searchCommunity = ref('')

export const RESULTS_ID = 'search-results'

// Watch the id, because watching `account` would clear the search whenever the same account is reloaded.
watch([() => account.value?.account_id, () => isLocked.value], () => {
  searchText.value = searchCommunity.value = ''
  isSearchOpen.value = false
})
