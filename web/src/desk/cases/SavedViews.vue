<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { SavedFilter } from '../../api/types'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { parseFilters, toParameters, type TableFilters } from './address'
import { areFiltersEqual } from './filterState'
import { t } from './words'

/** The usual views of the table, and those that somebody has saved. */
const filters = defineModel<TableFilters>({ required: true })
const usual = computed((): [string, TableFilters][] => [
  [t.all, {}],
  [t.open, { open: true, sort: 'due' }],
  [t.due.late, { due: 'late', sort: 'due' }],
  ...(hasRole('department') ? [] : [[t.handedOver, { handed_over: true, sort: 'due' }] as [string, TableFilters]]),
])

const saved = read(() => '/me/filters', { canWait: true })
/** The filters of the list of cases are views too. */
const viewOf = ({ parameters }: SavedFilter): TableFilters =>
  parseFilters({ ...parameters, ...(parameters.order === 'oldest' && { sort: 'reported' }) })
const own = computed(() => saved.answer.value?.items.filter(({ list }) => ['table', 'cases'].includes(list)) ?? [])
/** Not the words, which may name somebody. */
const kept = computed(() => toParameters({ ...filters.value, q: '' }))
const saving = ref(false)
const name = ref('')
const sending = useAction()

const save = () =>
  sending.run(async () => {
    const body = { list: 'table' as const, parameters: kept.value }
    await api.put(url('/me/filters/{name}', { name: name.value.trim() }), body)
    saving.value = false
    name.value = ''
    await saved.refresh()
  })
const remove = (which: string) =>
  api.delete(url('/me/filters/{name}', { name: which })).then(saved.refresh, saved.refresh)
const open = (at: number) => own.value[at] && (filters.value = viewOf(own.value[at]))
useKeys([{ keys: ['1', '2', '3'], name: () => t.openSaved, does: key => open(Number(key) - 1) }])
</script>

<template>
  <div class="views" role="group" :aria-label="t.views">
    <button v-for="[label, view] in usual" :key="label" type="button" class="button plain" :aria-pressed="areFiltersEqual(view, filters)" @click="filters = view">{{ label }}</button>
    <span v-for="(each, index) in own" :key="each.name">
      <button type="button" class="button plain" :aria-pressed="areFiltersEqual(viewOf(each), filters)" @click="open(index)">{{ each.name }} <KeyCap v-if="index < 3" :of="`${index + 1}`" /></button>
      <button type="button" class="button plain" :aria-label="t.remove(each.name)" @click="remove(each.name)">×</button>
    </span>
    <button v-if="Object.keys(kept).length" type="button" class="button" @click="saving = true">{{ t.save }}</button>
    <Sheet v-model="saving" :title="t.save">
      <form class="stack" @submit.prevent="save">
        <div class="field">
          <label for="view-name">{{ t.name }}</label>
          <input id="view-name" v-model="name" class="input" v-bind="SavedFilterLimits.name" aria-describedby="name-how" autocomplete="off" required autofocus>
          <p id="name-how" class="soft">{{ t.nameHow }}</p>
        </div>
        <ErrorMessage :error="sending.error" />
        <button class="button main">{{ t.save }}</button>
      </form>
    </Sheet>
  </div>
</template>

<style scoped>
.views,
span {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
}
.plain {
  padding: 0 var(--gap-3);
}
[aria-pressed='true'] {
  background: var(--river-pale);
}
</style>
