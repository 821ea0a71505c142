<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import { ListCasesQueryLimits } from '../api/lengths'

/** A debounced search input. The model is empty while the text is too short to search for. */
const props = defineProps<{
  label: string
  /** The page filters locally, so one character is enough. */
  isLocal?: boolean
}>()
const query = defineModel<string>({ required: true })

const DEBOUNCE_MS = 100
/** The server needs at least two adjacent letters or digits. */
const SEARCHABLE = /[\p{L}\p{N}]{2}/u
const typed = ref(query.value)

let timer = 0
let changedAt = -Infinity
// An input method hands over a whole word, which is searched for at once. Letters in quick succession wait for a pause.
watch(typed, text => {
  clearTimeout(timer)
  const search = () => (query.value = props.isLocal || SEARCHABLE.test(text) ? text.trim() : '')
  if (performance.now() - changedAt > DEBOUNCE_MS) search()
  else timer = setTimeout(search, DEBOUNCE_MS)
  changedAt = performance.now()
})
onScopeDispose(() => clearTimeout(timer))
</script>

<template>
  <input v-model="typed" class="input" type="search" :aria-label="label" :placeholder="label" :maxlength="ListCasesQueryLimits.q.maxlength">
</template>

<style scoped>
.input {
  margin-top: var(--gap-4);
}
</style>
