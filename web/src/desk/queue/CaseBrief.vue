<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import Pictures from '../../case/Pictures.vue'
import { nameOfCode } from '../../district/names'
import { caseTitle } from '../../district/title'
import { formatDateTime } from '../../time/format'
import Facts from './Facts.vue'
import { t } from './words'

/** The case behind something else that is decided. */
const props = defineProps<{ id: string; short?: boolean }>()
const view = read(() => url('/cases/{case_id}', { case_id: props.id })).answer
const files = read(() => url('/cases/{case_id}/evidence', { case_id: props.id })).answer
const place = computed(() =>
  [nameOfCode(view.value?.community), nameOfCode(view.value?.grid), view.value?.address].filter(Boolean).join(' '),
)
</script>

<template>
  <section v-if="view">
    <h3>{{ caseTitle(view.text, view.category) }}</h3>
    <template v-if="!short">
      <Pictures :files="files?.items ?? []" />
      <Facts :items="[[t.place, place], [t.category, nameOfCode(view.category)], [t.reported, formatDateTime(view.reported_at)]]" />
      <a :href="`/cases/${id}`">{{ t.openCase }}</a>
    </template>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-3);
  justify-items: start;
}
section > :deep(*) {
  width: 100%;
}
h3 {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
section > a {
  width: auto;
}
</style>
