<script setup lang="ts">
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'

/** The rows in which a life may be in danger, before and after they go in, each with its faulty cells. */
const props = defineProps<{ report: SheetReport; busy: boolean }>()
defineEmits<{ take: [] }>()
const warningsOf = (at: number): string[] =>
  (props.report.warnings ?? []).filter(({ row }) => row === at).map(each => t.warnings[each.cause]!(each.value ?? ''))
</script>

<template>
  <section v-if="report.waiting_dangers?.length || report.dangers?.length" class="dangers" role="alert">
    <template v-if="report.waiting_dangers?.length">
      <h3>{{ t.dangersWait(report.waiting_dangers.length) }}</h3>
      <div><button type="button" class="button main" :disabled="busy" @click="$emit('take')">{{ t.takeDangers }}</button></div>
      <div v-for="each in report.waiting_dangers" :key="each.row">
        <p><strong>{{ t.row(each.row) }} {{ each.excerpt }}</strong> {{ each.known ? t.inKnown(each.ticket) : each.ticket }}</p>
        <p v-for="warning in warningsOf(each.row)" :key="warning" class="soft">{{ warning }}</p>
      </div>
    </template>
    <div v-for="each in report.dangers" :key="each.row">
      <p><strong>{{ t.row(each.row) }} {{ t.danger(each.ticket) }}</strong> <a :href="`/cases/${each.case_id}`" target="_blank">{{ t.open }}</a></p>
      <p v-for="warning in warningsOf(each.row)" :key="warning" class="soft">{{ warning }}</p>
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
