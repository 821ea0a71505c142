<script setup lang="ts">
import { url } from '../../api/routes'
import type { DepartmentUse, DepartmentView } from '../../api/types'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import { inChinese, nameOf } from '../../words/words'
import { t } from './words'

/** Removes a department, once its categories and staff have been reassigned and its orders are finished. */
const { usage } = defineProps<{
  usage: DepartmentUse
  categories: string[]
  others: DepartmentView[]
  staffCount: number
}>()
const emit = defineEmits<{ moved: []; done: [message: string] }>()

const form = useForm({ draft: false, initial: { department: '' } })
const { values } = form
const { code } = usage.department

async function moveCategories() {
  await form.post(url('/departments/{code}/categories/move', { code }), { ...values })
  emit('moved')
}

async function remove() {
  await form.post(url('/departments/{code}/removal', { code }))
  emit('done', t.removed(nameOf(usage.department)))
}
</script>

<template>
  <div class="stack">
    <p v-if="usage.open_orders">{{ t.stillWorking(usage.open_orders) }}</p>
    <AppForm v-if="categories.length" :form="form" :action="moveCategories" :submit-label="t.move">
      <p>{{ t.stillResponsible }}</p>
      <p class="soft">{{ categories.join(inChinese() ? '、' : ', ') }}</p>
      <FindField
        v-model="values.department"
        name="department"
        :label="t.heir"
        :items="toDepartmentItems(others)"
        required
      />
    </AppForm>
    <AppForm v-else-if="!usage.open_orders" :form="form" :action="remove" :submit-label="t.reallyRemove">
      <p role="status">{{ staffCount ? t.stillStaffed(staffCount) : t.removeHow }}</p>
    </AppForm>
  </div>
</template>
