<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { ListCasesQueryLimits } from '../../api/lengths'
import type { TableFilters } from './address'
import { mergeFilters } from './filterState'
import { t } from './words'

/** The search words of a view. Enter and Escape leave the field, so that the page's keys work again. */
const filters = defineModel<TableFilters>({ required: true })
const PAUSE_MS = 100
/** The system searches for two characters that stand side by side, or more. */
const SEARCH = /[\p{L}\p{N}]{2}/u
const typed = ref(filters.value.q ?? '')
const field = ref<HTMLInputElement>()
const sought = (): string => (SEARCH.test(typed.value) ? typed.value.trim() : '')

let timer = 0
let changedAt = -Infinity
/** What this field has asked for last; any other words come from a view or a link. */
let asked = typed.value
function search() {
  clearTimeout(timer)
  asked = sought()
  if (asked !== (filters.value.q ?? '')) filters.value = mergeFilters(filters.value, { q: asked })
}
// An input method hands over a whole word, which is searched for at once. Letters in quick succession wait for a pause.
watch(typed, () => {
  clearTimeout(timer)
  if (performance.now() - changedAt > PAUSE_MS) search()
  else timer = setTimeout(search, PAUSE_MS)
  changedAt = performance.now()
})
watch(
  () => filters.value.q ?? '',
  words => words !== asked && (typed.value = words),
)
onScopeDispose(() => clearTimeout(timer))

function leave(event: KeyboardEvent) {
  if (event.isComposing) return
  event.preventDefault()
  search()
  field.value?.blur()
}
/** Why what was typed narrows nothing. */
const hint = computed(() => (typed.value.trim() && !sought() ? t.findHow : ''))
defineExpose({ hint, focus: () => field.value?.focus() })
</script>

<template>
  <input ref="field" v-model="typed" class="input" type="search" :aria-label="t.find" :placeholder="t.find" :title="t.findHow" :maxlength="ListCasesQueryLimits.q.maxlength" @keydown.enter="leave" @keydown.esc="leave">
</template>
