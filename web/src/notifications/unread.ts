import { shallowRef, watch } from 'vue'
import { account } from '../session/session'

/** The number of unread messages. Shared between pages, so that the badge does not flicker. */
export const unread = shallowRef(0)

watch(
  () => account.value?.account_id,
  () => (unread.value = 0),
)
