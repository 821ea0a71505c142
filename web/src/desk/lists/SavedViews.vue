<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { SavedFilter } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ActionMenu from '../../ui/ActionMenu.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import type { Column } from './columns'
import { emptyFilter, toPeopleFilter, type FilterValues } from './filter'
import { t } from './words'

/** The user's saved views of the register: each is a filter and its columns. */
const filter = defineModel<FilterValues>('filter', { required: true })
const columns = defineModel<Column[]>('columns', { required: true })

const { data: saved, refresh } = useQuery(() => '/me/filters', { canWait: true })
const views = computed(() => saved.value?.items.filter(({ list }) => list === 'residents') ?? [])
const isOpen = ref(false)
const form = useForm({ draft: 'resident-view', initial: { name: '' } })
const deleting = useAction({ concurrent: true })

async function saveView() {
  const name = form.values.name.trim()
  if (saved.value?.items.some(each => each.name === name && each.list !== 'residents'))
    throw new FieldErrors({ name: t.nameTaken })
  const parameters = { filter: JSON.stringify(toPeopleFilter(filter.value)), columns: JSON.stringify(columns.value) }
  await api.put(url('/me/filters/{name}', { name }), { list: 'residents', parameters })
  isOpen.value = false
  void refresh()
}

function applyView({ parameters }: SavedFilter) {
  filter.value = { ...emptyFilter(), ...JSON.parse(parameters.filter!) }
  columns.value = JSON.parse(parameters.columns!)
}

const deleteView = (name: string) => deleting.run(() => api.delete(url('/me/filters/{name}', { name })).then(refresh))
</script>

<template>
  <div class="wrap" role="group" :aria-label="t.views">
    <button v-for="view in views" :key="view.name" type="button" class="button" @click="applyView(view)">
      {{ view.name }}
    </button>
    <button type="button" class="button plain" @click="isOpen = true">{{ t.saveView }}</button>
    <ActionMenu v-if="views.length" :label="t.deleteViews">
      <button v-for="{ name } in views" :key="name" type="button" class="button" @click="deleteView(name)">
        {{ t.remove(name) }}
      </button>
    </ActionMenu>
    <ErrorMessage :error="deleting.error" />
    <Sheet v-model="isOpen" :title="t.saveView">
      <AppForm :form="form" :action="saveView" :submit-label="t.save">
        <TextField
          v-model="form.values.name"
          name="name"
          :label="t.viewName"
          :hint="t.viewHint"
          v-bind="SavedFilterLimits.name"
          required
          autofocus
        />
      </AppForm>
    </Sheet>
  </div>
</template>
