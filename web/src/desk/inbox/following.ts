import { watch, type Ref } from 'vue'
import type { InboxState } from './state'

const CHECK_MS = 300
const TEXT_FIELDS = 'textarea, input:not([type=checkbox], [type=radio])'

/** Make a pane follow its row to another kind, once nothing is being filled in. Return its listener for `input`. */
export function useFollowing(inbox: InboxState, pane: Ref<HTMLElement | undefined>): (event: Event) => void {
  const edited = new WeakSet<EventTarget>()

  function follow(): void {
    const fields = [...(pane.value?.querySelectorAll<HTMLInputElement>(TEXT_FIELDS) ?? [])]
    const isTyping = fields.some(field => field === document.activeElement || (edited.has(field) && field.value))
    inbox.follow(isTyping || !!pane.value?.querySelector('dialog[open]'))
  }

  watch(
    () => inbox.changed,
    (changed, _old, onCleanup) => {
      if (!changed) return
      // No event says that a form has been reset or removed.
      const timer = setInterval(follow, CHECK_MS)
      onCleanup(() => clearInterval(timer))
      follow()
    },
  )
  return event => edited.add(event.target!)
}
