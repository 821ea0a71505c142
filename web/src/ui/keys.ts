import { onScopeDispose, shallowReactive } from 'vue'

/** What a key does on the open page. */
export interface Key {
  /** As `KeyboardEvent.key` names them, in lower case; any of them will do. */
  keys: readonly string[]
  name: () => string
  does: (key: string) => void
}

/** Every key that does something now: the page's own, then those of the frame. */
export const known = shallowReactive<Key[]>([])

/** Let keys do something while the page is open. `?` lists them. Those `ofFrame` do what the page has no other use for. */
export function useKeys(keys: readonly Key[], ofFrame = false): void {
  known.splice(ofFrame ? known.length : 0, 0, ...keys)
  onScopeDispose(() => keys.forEach(key => known.splice(known.indexOf(key), 1)))
}

/** Return the key that was pressed. An input method that is on says `Process`, but the place of the key is known all the same. */
function keyOf({ key, code }: KeyboardEvent): string {
  if (key !== 'Process') return key.toLowerCase()
  return code
    .replace(/^(Key|Digit)/, '')
    .replace('Slash', '/')
    .toLowerCase()
}

function press(event: KeyboardEvent): void {
  const on = event.target as Element
  const isTyped =
    on.closest('input:not([type=checkbox]), textarea, select, dialog') || event.ctrlKey || event.metaKey || event.altKey
  const pressed = keyOf(event)
  // Enter and the space bar press the button that has the focus.
  if (isTyped || (['enter', ' '].includes(pressed) && on.closest('button, a, input, summary'))) return
  const key = known.find(({ keys }) => keys.includes(pressed))
  if (!key) return
  event.preventDefault()
  key.does(pressed)
}

addEventListener('keydown', press)
