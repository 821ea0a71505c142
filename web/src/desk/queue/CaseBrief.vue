<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { caseTitle } from '../../district/caseTitle'
import { categoryLabel, nameOfCode } from '../../district/names'
import { formatDateTime } from '../../time/format'
import DetailList from './DetailList.vue'
import { t } from './words'

/** A summary of the case behind an order or agenda item. With `short`, only its title. */
const props = defineProps<{ id: string; short?: boolean }>()

const Pictures = defineAsyncComponent(() => import('../../case/Pictures.vue'))
const caseView = useQuery(() => url('/cases/{case_id}', { case_id: props.id })).data
const evidence = useQuery(() => url('/cases/{case_id}/evidence', { case_id: props.id })).data
const place = computed(() =>
  [nameOfCode(caseView.value?.community), nameOfCode(caseView.value?.grid), caseView.value?.address]
    .filter(Boolean)
    .join(' '),
)
</script>

<template>
  <section v-if="caseView">
    <h3>{{ caseTitle(caseView.text, caseView) }}</h3>
    <template v-if="!short">
      <Pictures v-if="evidence?.items.length" :files="evidence.items" />
      <DetailList
        :items="[
          [t.place, place],
          [t.category, categoryLabel(caseView)],
          [t.reported, formatDateTime(caseView.reported_at)],
        ]"
      />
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
