<script setup lang="ts">
import type { Body } from '../../api/routes'
import type { DepartmentView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { formatLimit, toOptions, loadReference, activeRecords, itemName } from './data'
import type { Offer } from './offers'
import { t } from './words'

/** Adds a recommended category with its department. Of one that exists, only the department changes. */
const { offer } = defineProps<{ offer: Offer }>()
const emit = defineEmits<{ added: [] }>()

const departments = activeRecords<DepartmentView>('department').filter(each => !each.is_local)
const existing = offer.own
const departmentName = (code: string) => itemName('department', code)
const suggested = departments.find(({ code }) => code === offer.department)
const form = useForm({ draft: false, initial: { department: suggested?.code ?? '' }, keepValues: true })

async function addCategory() {
  const { name_zh, name_en, kind, urgency, limit, procedure, purposes, flags } = offer
  const added = {
    ...offer.place,
    name_zh,
    name_en,
    kind,
    urgency,
    limit,
    procedure,
    purposes,
    flags,
    resembles: offer.code,
  }
  const category = {
    ...(existing ? { code: existing.code } : added),
    ...form.values,
    on: localDay(),
  } as Body<'/reference/categories'>
  await form.post('/reference/categories', category)
  emit('added')
  await loadReference()
}
</script>

<template>
  <AppForm
    :form="form"
    :action="addCategory"
    :submit-label="t.acceptOffer"
    secondary
    class="offer inline"
    :aria-label="nameOf(offer)"
  >
    <p>
      <strong>{{ nameOf(offer) }}</strong>
      {{ ' ' }}
      <span class="soft">
        {{ existing ? t.offerReroutes(departmentName(existing.department!)) : formatLimit(offer.limit) }}
      </span>
    </p>
    <SelectField
      v-model="form.values.department"
      :label="t.fields.department!"
      hide-label
      :options="toOptions(departments)"
      required
    />
  </AppForm>
</template>

<style scoped>
p {
  flex: 1 1 10rem;
  align-self: center;
}
</style>
