import { shallowRef, watch } from 'vue'
import { account } from '../session/session'

/** How many messages are unread. It outlasts a page, so that the badge does not flicker. */
export const unread = shallowRef(0)

watch(
  () => account.value?.account_id,
  () => (unread.value = 0),
)
