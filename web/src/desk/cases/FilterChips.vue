<script setup lang="ts">
import { computed } from 'vue'
import { nameOfCode } from '../../district/names'
import { words } from '../../words/words'
import { t as ofCockpit } from '../cockpit/words'
import type { GivenFilters, TableFilters } from './address'
import { mergeFilters } from './filterState'
import { t } from './words'

/** The filters that come with a number and have no field: each can be dropped. Below, how the number is counted. */
const filters = defineModel<TableFilters>({ required: true })

const chips = computed(() => {
  const { step, open, department, archivable, handed_over: handed, figure, group, counts, work } = filters.value
  const behind = figure && [group !== '*' && nameOfCode(group), t.figures[figure] ?? t.figure].filter(Boolean).join(' ')
  const all: [string | false | 0 | undefined, GivenFilters][] = [
    [step && words.stepOf(step), { step: undefined }],
    [open && t.open, { open: undefined }],
    [department && t.nowWith(nameOfCode(department)), { department: '' }],
    [archivable && t.archivable, { archivable: undefined }],
    [handed && t.handedOver, { handed_over: undefined }],
    [behind, { figure: '', scope: '', group: '', counts: undefined }],
    [counts !== undefined && (counts ? t.counts : t.countsNot), { counts: undefined }],
    [work && t.work[work], { work: undefined }],
  ]
  return all.flatMap(([label, without]) => (label ? [{ label, without }] : []))
})
const formula = computed(() => {
  const { figure, due, open, department, step } = filters.value
  const found: unknown = Reflect.get(ofCockpit.formulas, figure ?? due ?? (open || department ? 'open' : ''))
  return typeof found === 'string' ? found : step && t.atStep
})
</script>

<template>
  <p v-if="chips.length || formula">
    <button v-for="{ label, without } in chips" :key="label" type="button" class="button" :aria-label="t.drop(label)" @click="filters = mergeFilters(filters, without)">{{ label }} ×</button>
    <span class="soft">{{ formula }}</span>
  </p>
</template>

<style scoped>
p {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
}
</style>
