<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import type { ResidentNumbers } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import { nameOfCode } from '../../district/names'
import { canDownload } from '../../lib/capabilities'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { exportTable } from '../workbook'
import ScrollingTable from './ScrollingTable.vue'
import { t } from './words'

/** The numbers of residents, with a row for each place and their total. */
const props = defineProps<{ places: { code: string; numbers: ResidentNumbers }[] }>()

const labels = computed(() => ({ ...t.numbers, ...facts.needs }))
const headings = computed(() => [t.place, ...Object.values(labels.value)])
const rows = computed(() => {
  const groups = Object.keys(labels.value) as (keyof ResidentNumbers)[]
  const sums = (places: typeof props.places) =>
    groups.map(group => places.reduce((sum, { numbers }) => sum + (numbers[group] ?? 0), 0))
  return [...props.places.map(place => [nameOfCode(place.code), ...sums([place])]), [t.total, ...sums(props.places)]]
})
const exporting = useAction()
const exportCounts = () => exporting.run(() => exportTable(t.counts, headings.value, rows.value))
</script>

<template>
  <div>
    <ScrollingTable :label="t.counts" :headings="headings" :rows="rows" numeric />
    <button v-if="canDownload" type="button" class="button plain" @click="exportCounts">{{ t.exportCounts }}</button>
    <ErrorMessage :error="exporting.error" />
  </div>
</template>
