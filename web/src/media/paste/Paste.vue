<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import type { MediaFile } from '../../storage/store'
import { readClipboard } from './clipboard'
import { usePastedText } from './state'
import { t } from './words'

/** Handles pasting into a form that has a `Photos` field. Warns of missing pictures and of personal data. */
const props = defineProps<{ shots: MediaFile[] }>()
const emit = defineEmits<{ files: [files: File[]] }>()

const notes = ref<HTMLElement>()
const pasted = usePastedText()
const missingPictures = ref(0)

/** A paste outside any form or field counts if the page has no other place for photos. */
function isForThisForm(target: Element): boolean {
  const shots = target.closest('.shots')
  const scope = shots ?? target.closest('form, dialog')
  if (scope) return scope.contains(notes.value!)
  return !target.closest('input, textarea') && document.querySelectorAll('.shots').length === 1
}

function findField(target: Element): HTMLTextAreaElement | null | undefined {
  const field = target.closest('textarea') ?? notes.value!.closest('form')?.querySelector('textarea')
  return field?.readOnly ? null : field
}

function onPaste(event: ClipboardEvent) {
  const target = event.target instanceof Element ? event.target : document.body
  if (event.defaultPrevented || !event.clipboardData || !isForThisForm(target)) return
  const { text, files, pictures } = readClipboard(event.clipboardData)
  // Leave a paste into a one-line field, such as a phone number, to the browser.
  const isForLine = !!text && target instanceof HTMLInputElement && !['checkbox', 'radio', 'file'].includes(target.type)
  if (isForLine) return files.length && emit('files', files)
  event.preventDefault()
  const field = text && findField(target)
  const marked = field ? pasted.insert(field, text) : 0
  const expected = Math.max(marked, pictures)
  // Each file that arrives is subtracted.
  if (expected > files.length) missingPictures.value += expected
  if (files.length) emit('files', files)
}

/** Detect a paste from a phone's keyboard, which inserts the clipboard without a paste event. */
function onBeforeInput(event: InputEvent) {
  const { target, data, inputType } = event
  const isTypedPaste = inputType === 'insertText' && event.cancelable && !!data?.trim().includes('\n')
  if (!isTypedPaste || event.defaultPrevented || !(target instanceof HTMLTextAreaElement)) return
  if (!isForThisForm(target)) return
  event.preventDefault()
  missingPictures.value += pasted.insert(target, data!)
}

watch(
  () => props.shots,
  (shots, before) => {
    pasted.readField()
    // A form that has been sent gets a new, empty list.
    const isReset = !shots.length && !pasted.text
    if (isReset) pasted.forget()
    missingPictures.value = isReset ? 0 : Math.max(0, missingPictures.value - Math.max(0, shots.length - before.length))
  },
  { flush: 'post' },
)

// The form's bar may cover the notes.
watch(
  () => [pasted.senders, pasted.personal].join() + missingPictures.value + (pasted.excess > 0),
  () => notes.value?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)

document.addEventListener('paste', onPaste)
document.addEventListener('beforeinput', onBeforeInput)
document.addEventListener('input', pasted.readField)
onScopeDispose(() => {
  document.removeEventListener('paste', onPaste)
  document.removeEventListener('beforeinput', onBeforeInput)
  document.removeEventListener('input', pasted.readField)
})
</script>

<template>
  <div ref="notes" class="pasted" role="status">
    <p v-if="pasted.senders.length">
      {{ t.senders(pasted.senders) }}
      <button type="button" class="button plain" @click="pasted.removeSenders">{{ t.removeSenders }}</button>
    </p>
    <p v-if="pasted.personal.length">
      {{ t.personal(pasted.personal) }}
      <button type="button" class="button plain" @click="pasted.removePersonal">{{ t.remove }}</button>
    </p>
    <p v-if="missingPictures">{{ t.pictures(missingPictures) }}</p>
    <p v-if="pasted.hasOtherFiles">{{ t.otherFiles }}</p>
    <p v-if="pasted.excess > 0">{{ t.tooLong(pasted.excess) }}</p>
  </div>
</template>

<style scoped>
.pasted {
  width: 100%;
  grid-column: 1 / -1;
  scroll-margin-bottom: 5rem;
  color: var(--lantern);
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}
.pasted:empty {
  display: none;
}
.button {
  padding: 0 var(--gap-2);
  font-size: inherit;
}
</style>
