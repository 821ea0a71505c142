<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { SavedFilter } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import ActionMenu from '../../ui/ActionMenu.vue'
import Chips from '../../ui/Chips.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { parseFilters, toParameters, WITHOUT_WORDS, type TableFilters } from './address'
import { areFiltersEqual, mergeFilters } from './filterState'
import { t } from './words'

/** The table's preset views, and the user's own. */
const filters = defineModel<TableFilters>({ required: true })
const presets = computed<Record<string, TableFilters>>(() => ({
  [t.all]: {},
  [t.open]: { open: true, sort: 'due' },
  [t.due.late]: { due: 'late', sort: 'due' },
  ...(!hasRole('department') && { [t.handedOver]: { handed_over: true, sort: 'due' } }),
}))

const savedViewsQuery = useQuery(() => '/me/filters', { canWait: true })
const savedViews = computed(
  () => savedViewsQuery.data.value?.items.filter(({ list }) => ['table', 'cases'].includes(list)) ?? [],
)
/** Return a saved view's filters. Views saved for the `cases` list have `order` in place of `sort`. */
const toFilters = ({ parameters }: SavedFilter): TableFilters =>
  parseFilters({ ...parameters, ...(parameters.order === 'oldest' && { sort: 'reported' }) })
/** Search words are left out, because they may name somebody. */
const parametersToSave = computed(() => toParameters({ ...filters.value, ...WITHOUT_WORDS }))
const canSave = computed(() => Object.keys(parametersToSave.value).length > 0)
const isDialogOpen = ref(false)
const form = useForm({ draft: 'table-view', initial: { name: '' } })

async function saveView() {
  const name = form.values.name.trim()
  await api.put(url('/me/filters/{name}', { name }), { list: 'table', parameters: parametersToSave.value })
  isDialogOpen.value = false
  void savedViewsQuery.refresh()
}
const deleteView = (name: string) =>
  api.delete(url('/me/filters/{name}', { name })).then(savedViewsQuery.refresh, savedViewsQuery.refresh)

function applyView(view: SavedFilter | undefined) {
  if (view) filters.value = toFilters(view)
}
/** The chips: the presets, and then the user's own views. Choosing one keeps the search words. */
const views = computed(() =>
  [
    ...Object.entries(presets.value).map(([name, preset]) => ({ name, filters: preset })),
    ...savedViews.value.map(view => ({ name: view.name, filters: toFilters(view) })),
  ].map((view, index) => ({ ...view, value: String(index) })),
)
const chosenView = computed({
  get: () => views.value.find(view => areFiltersEqual(view.filters, parametersToSave.value))?.value ?? '',
  set(index) {
    const { q, without_private } = filters.value
    filters.value = mergeFilters(views.value[Number(index)]!.filters, { q, without_private })
  },
})
useKeys([
  { keys: ['1', '2', '3'], name: () => t.openSaved, handler: key => applyView(savedViews.value[Number(key) - 1]) },
])
</script>

<template>
  <div class="views wrap">
    <Chips v-model="chosenView" :label="t.views" :options="views" />
    <ActionMenu v-if="canSave || savedViews.length" :label="t.manageViews">
      <button v-if="canSave" type="button" class="button" @click="isDialogOpen = true">{{ t.save }}</button>
      <button v-for="{ name } in savedViews" :key="name" type="button" class="button" @click="deleteView(name)">
        {{ t.remove(name) }}
      </button>
    </ActionMenu>
    <Sheet v-model="isDialogOpen" :title="t.save">
      <AppForm :form="form" :action="saveView" :submit-label="t.save">
        <TextField
          v-model="form.values.name"
          :label="t.name"
          :hint="filters.q && t.nameHow"
          v-bind="SavedFilterLimits.name"
          required
          autofocus
        />
      </AppForm>
    </Sheet>
  </div>
</template>
