<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import { ListCasesQueryLimits } from '../api/lengths'

/** A field for words to search for; the model is empty while it is no search. */
const props = defineProps<{
  label: string
  /** The page searches by itself, so one character is enough. */
  isLocal?: boolean
}>()
const wanted = defineModel<string>({ required: true })

const PAUSE_MS = 100
/** The system searches for two characters that stand side by side, or more. */
const SEARCH = /[\p{L}\p{N}]{2}/u
const typed = ref(wanted.value)

let timer = 0
let changedAt = -Infinity
// An input method hands over a whole word, which is searched for at once. Letters in quick succession wait for a pause.
watch(typed, text => {
  clearTimeout(timer)
  const search = () => (wanted.value = props.isLocal || SEARCH.test(text) ? text.trim() : '')
  if (performance.now() - changedAt > PAUSE_MS) search()
  else timer = setTimeout(search, PAUSE_MS)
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
