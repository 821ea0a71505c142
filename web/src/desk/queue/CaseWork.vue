<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import Listing from '../../ui/Listing.vue'
import { moment } from '../../words/time'
import { caseTitle } from '../../words/title'
import { words } from '../../words/words'
import Colleague from './Colleague.vue'
import Facts from './Facts.vue'
import { nameOfCode } from './names'
import Pictures from './Pictures.vue'
import TimeLeft from './TimeLeft.vue'
import Work from './Work.vue'
import { t } from './words'

/** A case that waits at a desk: the report, what was done about it, and what the desk adds. */
const props = defineProps<{ id: string }>()
defineSlots<{
  now(given: { view: CaseView; refresh: () => Promise<void> }): unknown
  default(given: { view: CaseView }): unknown
}>()

const found = read(() => url('/cases/{case_id}', { case_id: props.id }))
const view = found.answer
const files = read(() => url('/cases/{case_id}/evidence', { case_id: props.id })).answer
const orders = read(() => url('/cases/{case_id}/orders', { case_id: props.id })).answer

defineExpose({ view })

const place = computed(() =>
  [nameOfCode(view.value?.community), nameOfCode(view.value?.grid), view.value?.address].filter(Boolean).join(' '),
)
const result = computed(() => orders.value?.items.find(({ result_text: text }) => text))
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Work v-if="view" :number="view.number" :title="caseTitle(view.text, view.category)" :about="`${words.states[view.state]} · ${nameOfCode(view.category)}`">
      <template #now>
        <Colleague :id="id" />
        <TimeLeft :due="view.due_at" :provisional="view.provisional" />
        <slot name="now" :view="view" :refresh="found.refresh" />
        <a class="soft" :href="`/cases/${id}`">{{ t.openCase }}</a>
      </template>
      <div v-if="result" class="result">
        <h3>{{ nameOfCode(result.department) }}</h3>
        <p>{{ result.result_text }}</p>
      </div>
      <Pictures :files="files" />
      <slot :view="view" />
      <Facts :items="[[t.place, place], [t.reported, moment(view.reported_at)]]" />
    </Work>
  </Listing>
</template>

<style scoped>
.result {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
.result p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
