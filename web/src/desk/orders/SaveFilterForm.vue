<script setup lang="ts">
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { url, type Body } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Saves a filter of orders under a name. */
const { filter } = defineProps<{ filter: Body<'/me/filters/{name}', 'put'> }>()
const emit = defineEmits<{ saved: [] }>()
const form = useForm({ draft: `filter-name ${filter.list}`, initial: { name: '' } })
const { values } = form

async function saveFilter() {
  await api.put(url('/me/filters/{name}', { name: values.name.trim() }), filter)
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="saveFilter" :submit-label="t.saveAs" class="inline" secondary>
    <TextField
      v-model="values.name"
      name="name"
      :label="t.saveAs"
      hide-label
      :placeholder="t.filterNameHow(SavedFilterLimits.name.maxlength)"
      v-bind="SavedFilterLimits.name"
      required
    />
  </AppForm>
</template>
