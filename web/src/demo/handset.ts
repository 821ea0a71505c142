import { computed } from 'vue'
import { hasDesk, pathSegments } from '../router/router'
import { account } from '../session/session'

/** Pages that people without a desk also use on a computer. They fill the window, whose width decides their layout. */
const WIDE_PAGES = ['elections', 'books', 'lists', 'count', 'recount']

/** Whether a wide screen shows the page in the outline of a phone. */
export const isInHandset = computed(
  () => !!account.value && !hasDesk.value && !WIDE_PAGES.includes(pathSegments.value[1] ?? ''),
)
