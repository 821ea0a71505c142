<script setup lang="ts">
import { SaveCatalogueItemLimits as limits } from '../../api/lengths'
import type { CatalogueItem } from '../../api/types'
import { COMMUNITY } from '../../case/application/status'
import { departments } from '../../district/names'
import CategoryField from '../../pickers/CategoryField.vue'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { categories } from '../../session/session'
import { t } from './words'

/** Adds a service to the catalogue, or changes one. */
const { item } = defineProps<{ item: CatalogueItem | undefined; categoryCodes: string[] }>()
const emit = defineEmits<{ saved: []; cancel: [] }>()

const USUAL_DAYS = 5
const form = useForm({
  draft: `service ${item?.code ?? 'new'}`,
  initial: {
    name: item?.name ?? '',
    eligibility: item?.eligibility ?? '',
    papers: item?.papers.join('\n') ?? '',
    category: item?.category ?? '',
    department: item?.department ?? '',
    working_days: item?.working_days ?? USUAL_DAYS,
    certificate_text: item?.certificate_text ?? '',
    withdrawn: !!item?.withdrawn,
  },
})
const { values } = form

async function save() {
  await form.post('/catalogue', {
    ...values,
    code: item?.code ?? null,
    papers: values.papers.split('\n').filter(line => line.trim()),
    working_days: Number(values.working_days),
    certificate_text: values.department === COMMUNITY ? values.certificate_text : '',
  })
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save" @cancel="emit('cancel')">
    <TextField v-model="values.name" name="name" :label="t.name" v-bind="limits.name" required />
    <TextField
      v-model="values.eligibility"
      name="eligibility"
      :label="t.eligibility"
      rows="3"
      v-bind="limits.eligibility"
      required
    />
    <TextField v-model="values.papers" name="papers" :label="t.papers" :hint="t.papersHint" rows="4" />
    <CategoryField
      v-model="values.category"
      name="category"
      :label="t.category"
      :options="categories.filter(({ code }) => categoryCodes.includes(code))"
      required
    />
    <FindField
      v-model="values.department"
      name="department"
      :label="t.department"
      :items="toDepartmentItems(departments)"
      required
    />
    <TextField v-model="values.working_days" name="working_days" :label="t.days" type="number" min="1" required />
    <TextField
      v-if="values.department === COMMUNITY"
      v-model="values.certificate_text"
      name="certificate_text"
      :label="t.certificate"
      :hint="t.certificateHint"
      rows="3"
      v-bind="limits.certificate_text"
      optional
    />
    <CheckboxField v-if="item" v-model="values.withdrawn" :label="t.withdrawn" />
  </AppForm>
</template>
