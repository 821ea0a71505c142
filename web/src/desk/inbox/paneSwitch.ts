import { watch, type Ref } from 'vue'
import type { InboxState } from './state'

const CHECK_MS = 300
const TEXT_FIELDS = 'textarea, input:not([type=checkbox], [type=radio])'

/**
 * When the open to-do changes its kind, switch to the pane of the new kind as soon as no form is being filled in.
 * Return the listener for the pane's `input` events.
 */
export function usePaneSwitch(inbox: InboxState, pane: Ref<HTMLElement | undefined>): (event: Event) => void {
  const edited = new WeakSet<EventTarget>()

  function trySwitch(): void {
    const fields = [...(pane.value?.querySelectorAll<HTMLInputElement>(TEXT_FIELDS) ?? [])]
    const isTyping = fields.some(field => field === document.activeElement || (edited.has(field) && field.value))
    inbox.switchPane({ hasInput: isTyping || !!pane.value?.querySelector('dialog[open]') })
  }

  watch(
    () => inbox.changedRow,
    (changedRow, _old, onCleanup) => {
      if (!changedRow) return
      // Poll, because no event is fired when a form is reset or removed.
      const timer = setInterval(trySwitch, CHECK_MS)
      onCleanup(() => clearInterval(timer))
      trySwitch()
    },
  )
  return event => edited.add(event.target!)
}
