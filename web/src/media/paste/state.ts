import { computed, proxyRefs, ref, shallowRef } from 'vue'
import { personalNumbers } from '../../lib/personalNumbers'
import { readChat } from './chat'

/** One paste into a text area. */
interface Paste {
  inserted: string
  said: string
  names: string[]
  hasOtherFiles: boolean
}

/** A single letter or character would be found in any text. */
const MIN_NAME_LENGTH = 2

/** Puts pasted words into a text area, and keeps track of what the user must know about them. */
export function usePastedText() {
  let field: HTMLTextAreaElement | undefined
  const text = ref('')
  const pastes = shallowRef<Paste[]>([])

  const names = computed(() => [...new Set(pastes.value.flatMap(paste => paste.names))])
  const unedited = computed(() =>
    pastes.value.filter(paste => paste.names.length && text.value.includes(paste.inserted)),
  )
  const senders = computed(() => [...new Set(unedited.value.flatMap(paste => paste.names))])
  const personal = computed(() => {
    const numbers = pastes.value.flatMap(paste => personalNumbers(paste.inserted))
    const otherNames = names.value.filter(name => name.length >= MIN_NAME_LENGTH && !senders.value.includes(name))
    const found = new Set([...otherNames, ...numbers])
    return [...found].filter(each => text.value.normalize('NFKC').includes(each.normalize('NFKC')))
  })

  function readField(): void {
    text.value = field?.value ?? ''
  }

  /** Set the field's text. `maxlength` does not apply to text that a script sets. */
  function write(value: string): void {
    field!.value = value
    field!.dispatchEvent(new Event('input', { bubbles: true }))
    readField()
  }

  /** Insert text at the cursor, and return the number of picture placeholders in it. */
  function insert(target: HTMLTextAreaElement, pasted: string): number {
    const { text: inserted, pictures, ...chat } = readChat(pasted)
    if (target !== field) pastes.value = []
    field = target
    pastes.value = [...pastes.value, { inserted, ...chat }]
    const before = field.value.slice(0, field.selectionStart)
    // A further message begins its own line.
    const start = before + (chat.names.length && inserted && /[^\n]$/.test(before) ? '\n' : '') + inserted
    write(start + field.value.slice(field.selectionEnd))
    field.setSelectionRange(start.length, start.length)
    return pictures
  }

  function removeSenders(): void {
    for (const { inserted, said } of unedited.value) write(text.value.replace(inserted, () => said))
  }

  function removePersonal(): void {
    const toHalfWidth = (value: string) => value.replace(/[０-９]/g, digit => digit.normalize('NFKC'))
    write(personal.value.reduce((rest, each) => rest.replaceAll(toHalfWidth(each), ''), toHalfWidth(text.value)))
  }

  return proxyRefs({
    text,
    personal,
    senders,
    hasOtherFiles: computed(() => pastes.value.some(paste => paste.hasOtherFiles)),
    excess: computed(() =>
      pastes.value.length && field!.maxLength > 0 ? text.value.trim().length - field!.maxLength : 0,
    ),
    insert,
    removeSenders,
    removePersonal,
    readField,
    forget: () => void (pastes.value = []),
  })
}
