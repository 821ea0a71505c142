import { onScopeDispose, shallowReactive } from 'vue'
import { isLocked } from '../api/call'

/** A keyboard shortcut. */
export interface Shortcut {
  /** As `KeyboardEvent.key` names them, in lower case; any of them will do. */
  keys: readonly string[]
  name: () => string
  handler: (key: string) => void
}

/** Only keys that move repeat while held: any other would act on one row after another. */
const REPEATING = /^(j|k|arrow.+)$/

/** The active shortcuts, highest priority first. */
export const activeShortcuts = shallowReactive<Shortcut[]>([])

/** Register shortcuts while a component is mounted. Fallbacks apply only to keys that the page does not use. */
export function useKeys(shortcuts: readonly Shortcut[], isFallback = false): void {
  onScopeDispose(addKeys(shortcuts, isFallback))
}

/** Register shortcuts, and return the function that removes them. */
export function addKeys(shortcuts: readonly Shortcut[], isFallback = false): () => void {
  activeShortcuts.splice(isFallback ? activeShortcuts.length : 0, 0, ...shortcuts)
  return () => shortcuts.forEach(shortcut => activeShortcuts.splice(activeShortcuts.indexOf(shortcut), 1))
}

/** Return the key in lower case. With an input method on, `key` is `Process`, so the physical key is used. */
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
  if (isTyping || isLocked.value) return
  const activatesFocusedControl = ['enter', ' '].includes(pressed) && target.closest('button, a, input, summary')
  if (activatesFocusedControl) return
  const shortcut = activeShortcuts.find(({ keys }) => keys.includes(pressed))
  if (!shortcut) return
  event.preventDefault()
  if (!event.repeat || REPEATING.test(pressed)) shortcut.handler(pressed)
}

addEventListener('keydown', onKeydown)
