<script setup lang="ts">
import { useSearch } from '../api/search'
import SearchField from '../ui/SearchField.vue'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { computed, ref } from 'vue'
import { read } from '../api/answers'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { CaseSummary } from '../api/types'
import { caseTitle } from '../district/title'
import { stateInList } from './caseState'
import { differences, mainCases } from './merging'
import { t } from './words'

/** Another open case, found by its number or by its words. */
const props = defineProps<{ id: string; except: string | undefined }>()
const chosen = defineModel<string>({ required: true })
const emit = defineEmits<{ found: [main: CaseSummary] }>()

const MOST = 6
/** So many are asked for, because the new reports of one matter can be dozens. */
const SEARCHED = 100

const search = ref('')
const { answer: found, error } = useSearch(
 () => search.value,
 q => api.post('/cases/table', { q, related: true, open: true, limit: SEARCHED }))
const offered = computed(() => mainCases(found.value?.items ?? [], props.except).slice(0, MOST))
const own = read(() => url('/cases/{case_id}', { case_id: props.except! })).answer
const doubts = computed(() => {
  const main = offered.value.find(({ case_id }) => case_id === chosen.value)
  return main && own.value ? differences(main, [own.value]) : []
})
</script>

<template>
  <div class="cases">
    <!-- The surrounding field's label names this input. -->
    <SearchField :id="id" v-model="search" :label="t.findCase" :aria-label="null" autocomplete="off" @keydown.enter.prevent />
    <label v-for="each in offered" :key="each.case_id" :class="{ checked: each.case_id === chosen }">
      <input v-model="chosen" type="radio" :name="id" :value="each.case_id" @change="emit('found', each)">
      <span>{{ caseTitle(each.excerpt, each.category) }}<small class="soft">{{ [each.number, each.address, stateInList(each)].filter(Boolean).join(' · ') }}</small></span>
    </label>
    <p v-for="each in doubts" :key="each" class="notice late" role="alert">{{ t.differs[each] }}</p>
    <p v-if="found && !offered.length" class="soft" role="status">{{ t.noCase }}</p>
    <ErrorMessage :error="error" />
  </div>
</template>

<style scoped>
.cases {
  display: grid;
  gap: var(--gap-2);
}
.cases > .input {
  margin-top: 0;
}
label {
  display: flex;
  align-items: baseline;
  gap: var(--gap-3);
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  cursor: pointer;
}
label:hover,
label.checked {
  background: var(--river-pale);
}
label > input {
  accent-color: var(--river);
}
small {
  display: block;
}
</style>
