<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed } from 'vue'
import { figureWords, type FigureName } from '../../district/figures'
import { isAboveLevel, nameRow } from '../../district/figures/rows'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { words } from '../../words/words'
import { WITHOUT_WORDS, type PartialFilters, type TableFilters } from './address'
import { mergeFilters } from './filterState'
import { t } from './words'

/** Removable chips for the filters that have no field, and the formula of the figure that was drilled into. */
const filters = defineModel<TableFilters>({ required: true })

const chips = computed(() => {
  const { q, step, open, department, archivable, handed_over: handed, figure, group, counts, work } = filters.value
  const { scope = '', community = '', grid = '' } = filters.value
  const isRestOfUnits = scope === 'unit' && group === '-'
  const hasGroup = figure && group && group !== '*'
  const groupName = hasGroup && (isRestOfUnits ? figureWords.rest.department : nameRow(group, scope))
  const figureLabel =
    figure && [groupName, figureWords.names[figure as FigureName] ?? t.figure].filter(Boolean).join(' ')
  const all: [label: string | false | 0 | undefined, removal: PartialFilters][] = [
    [q && t.containing(q), WITHOUT_WORDS],
    [step && words.stepOf(step), { step: undefined }],
    [open && t.open, { open: undefined }],
    [isAboveLevel(community, 'community') && nameRow(community, 'community'), { community: '' }],
    [isAboveLevel(grid, 'grid') && nameRow(grid, 'grid'), { grid: '' }],
    [department && t.nowWith(nameOfCode(department)), { department: '' }],
    [archivable && t.archivable, { archivable: undefined }],
    [handed && t.handedOver, { handed_over: undefined }],
    [figureLabel, { figure: '', scope: '', group: '', counts: undefined }],
    [counts !== undefined && (counts ? t.counts : t.countsNot), { counts: undefined }],
    [work && t.work[work], { work: undefined }],
  ]
  return all.flatMap(([label, removal]) => (label ? [{ label, removal }] : []))
})
/** The sentence that explains how the listed cases are counted, if there is one. */
const formula = computed(() => {
  const { figure, due, open, department, step, work } = filters.value
  const workName = work === 'reported' ? 'received' : work
  const listsOpenCases = open || department
  const name = figure ?? due ?? workName ?? (listsOpenCases ? 'open' : '')
  const text: unknown = Reflect.get(figureWords.definitions, name)
  return typeof text === 'string' ? t.defined(Reflect.get(figureWords.names, name), text) : step && t.atStep
})
</script>

<template>
  <p v-if="chips.length || formula" class="wrap">
    <button
      v-for="{ label, removal } in chips"
      :key="label"
      type="button"
      class="button"
      :aria-label="t.drop(label)"
      @click="filters = mergeFilters(filters, removal)"
    >
      {{ label }}
      <X />
    </button>
    <span class="soft">{{ formula }}</span>
    <span v-if="filters.figure && (hasRole('clerk') || hasRole('committee'))" class="soft">{{ t.onlyReadable }}</span>
  </p>
</template>

<style scoped>
.button {
  min-height: calc(var(--touch) - 0.5rem);
  padding: 0 0.625rem;
  border-radius: 1.25rem;
  background: var(--river-pale);
  color: var(--river-deep);
  font-size: var(--size-s);
}
</style>
