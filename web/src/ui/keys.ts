import { onScopeDispose, shallowReactive } from 'vue'

/** A keyboard shortcut. */
export interface Shortcut {
  /** As `KeyboardEvent.key` names them, in lower case; any of them will do. */
  keys: readonly string[]
  name: () => string
  does: (key: string) => void
}

/** The active shortcuts, highest priority first. */
export const activeShortcuts = shallowReactive<Shortcut[]>([])

/** Register shortcuts while a component is mounted. Fallbacks apply only to keys that the page does not use. */
export function useKeys(keys: readonly Shortcut[], isFallback = false): void {
  activeShortcuts.splice(isFallback ? activeShortcuts.length : 0, 0, ...keys)
  onScopeDispose(() => keys.forEach(key => activeShortcuts.splice(activeShortcuts.indexOf(key), 1)))
}

/** With an input method on, `key` is `Process`, so the physical key is used instead. */
function pressedKey({ key, code }: KeyboardEvent): string {
  if (key !== 'Process') return key.toLowerCase()
  return code
    .replace(/^(Key|Digit)/, '')
    .replace('Slash', '/')
    .toLowerCase()
}

function onKeydown(event: KeyboardEvent): void {
  const target = event.target as Element
  const isTyping =
    target.closest('input:not([type=checkbox]), textarea, select, dialog') ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey
  const pressed = pressedKey(event)
  // Enter and the space bar press the button that has the focus.
  if (isTyping || (['enter', ' '].includes(pressed) && target.closest('button, a, input, summary'))) return
  const key = activeShortcuts.find(({ keys }) => keys.includes(pressed))
  if (!key) return
  event.preventDefault()
  key.does(pressed)
}

addEventListener('keydown', onKeydown)
