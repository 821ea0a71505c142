import {
  computed,
  inject,
  onScopeDispose,
  shallowReactive,
  toValue,
  watch,
  type InjectionKey,
  type MaybeRefOrGetter,
} from 'vue'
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

/** Provided by `KeyScope`. */
export const ARE_KEYS_OFF: InjectionKey<() => boolean> = Symbol()

const sources = shallowReactive(new Set<() => readonly Shortcut[]>())
/** The active shortcuts, those of the newest component first. */
export const activeShortcuts = computed(() => [...sources].reverse().flatMap(source => source()))

/** Register shortcuts while a component is mounted. No other active shortcut may have one of their keys. */
export function useKeys(shortcuts: MaybeRefOrGetter<readonly Shortcut[]>): void {
  const isOff = inject(ARE_KEYS_OFF, undefined)
  const source = () => (isOff?.() ? [] : toValue(shortcuts))
  sources.add(source)
  onScopeDispose(() => sources.delete(source))
}

/** Return the active shortcut of a key. Throws if there are two, so that neither acts. */
function findShortcut(key: string): Shortcut | undefined {
  const [shortcut, duplicate] = activeShortcuts.value.filter(({ keys }) => keys.includes(key))
  if (duplicate) throw new Error(`Two shortcuts have the key "${key}": ${shortcut!.name()}, ${duplicate.name()}`)
  return shortcut
}

// Report a clash at once, so that tests see it without a key press. The timer lets an old component unmount first.
watch(activeShortcuts, () => setTimeout(() => activeShortcuts.value.flatMap(({ keys }) => keys).forEach(findShortcut)))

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
  const shortcut = findShortcut(pressed)
  if (!shortcut) return
  event.preventDefault()
  if (!event.repeat || REPEATING.test(pressed)) shortcut.handler(pressed)
}

addEventListener('keydown', onKeydown)
