<script setup lang="ts">
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'

/** The rows that suggest a danger to life, before and after the import, with their warnings. */
const props = defineProps<{ report: SheetReport; busy: boolean }>()
defineEmits<{ import: [] }>()
const rowWarnings = (rowNumber: number): string[] =>
  (props.report.warnings ?? [])
    .filter(({ row }) => row === rowNumber)
    .map(each => t.warnings[each.cause]!(each.value ?? ''))
</script>

<template>
  <section v-if="report.waiting_dangers?.length || report.dangers?.length" class="dangers" role="alert">
    <template v-if="report.waiting_dangers?.length">
      <h3>{{ t.dangersWait(report.waiting_dangers.length) }}</h3>
      <div>
        <button type="button" class="button main" :disabled="busy" @click="$emit('import')">{{ t.takeDangers }}</button>
      </div>
      <div v-for="danger in report.waiting_dangers" :key="danger.row">
        <p>
          <strong>{{ t.row(danger.row) }} {{ danger.excerpt }}</strong>
          {{ danger.known ? t.inKnown(danger.ticket) : danger.ticket }}
        </p>
        <p v-for="warning in rowWarnings(danger.row)" :key="warning" class="soft">{{ warning }}</p>
      </div>
    </template>
    <div v-for="danger in report.dangers" :key="danger.row">
      <p>
        <strong>{{ t.row(danger.row) }} {{ t.danger(danger.ticket) }}</strong>
        {{ ' ' }}
        <a :href="`/cases/${danger.case_id}`" target="_blank">{{ t.open }}</a>
      </p>
      <p v-for="warning in rowWarnings(danger.row)" :key="warning" class="soft">{{ warning }}</p>
    </div>
  </section>
</template>

<style scoped>
.dangers {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-4);
  border: 2px solid var(--seal);
  border-radius: var(--round);
}
h3 {
  color: var(--seal);
}
</style>
