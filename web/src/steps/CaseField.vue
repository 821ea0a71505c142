<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { read } from '../api/answers'
import { api } from '../api/client'
import { ListCasesQueryLimits } from '../api/lengths'
import { url } from '../api/routes'
import type { CasePage, CaseSummary } from '../api/types'
import { caseTitle } from '../district/title'
import { stateInList } from './caseState'
import { differences, mainCases } from './merging'
import { t } from './words'

/** Another open case, found by its number or by its words. */
const props = defineProps<{ id: string; except: string | undefined }>()
const chosen = defineModel<string>({ required: true })
const emit = defineEmits<{ found: [main: CaseSummary] }>()

const MOST = 6
const PAUSE_MS = 200
/** So many are asked for, because the new reports of one matter can be dozens. */
const SEARCHED = 100

const search = ref('')
const found = ref<CasePage['items'] | null>(null)
const offered = computed(() => mainCases(found.value ?? [], props.except).slice(0, MOST))
const own = read(() => url('/cases/{case_id}', { case_id: props.except! })).answer
const doubts = computed(() => {
  const main = offered.value.find(({ case_id }) => case_id === chosen.value)
  return main && own.value ? differences(main, [own.value]) : []
})
let timer: ReturnType<typeof setTimeout> | undefined

watch(search, text => {
  clearTimeout(timer)
  if (text.trim().length < ListCasesQueryLimits.q.minlength) return void (found.value = null)
  timer = setTimeout(async () => {
    const body = { q: text.trim(), related: true, open: true, limit: SEARCHED }
    const page = await api.post('/cases/table', body).catch(() => null)
    if (text === search.value) found.value = page?.items ?? []
  }, PAUSE_MS)
})
</script>

<template>
  <div class="cases">
    <input :id="id" v-model="search" class="input" type="search" :placeholder="t.findCase" autocomplete="off" :maxlength="ListCasesQueryLimits.q.maxlength" @keydown.enter.prevent>
    <label v-for="each in offered" :key="each.case_id" :class="{ checked: each.case_id === chosen }">
      <input v-model="chosen" type="radio" :name="id" :value="each.case_id" @change="emit('found', each)">
      <span>{{ caseTitle(each.excerpt, each.category) }}<small class="soft">{{ [each.number, each.address, stateInList(each)].filter(Boolean).join(' · ') }}</small></span>
    </label>
    <p v-for="each in doubts" :key="each" class="notice late" role="alert">{{ t.differs[each] }}</p>
    <p v-if="found && !offered.length" class="soft" role="status">{{ t.noCase }}</p>
  </div>
</template>

<style scoped>
.cases {
  display: grid;
  gap: var(--gap-2);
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
