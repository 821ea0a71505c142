<script setup lang="ts">
import { AddDepartmentLimits as limits, DefineDepartmentLimits } from '../../api/lengths'
import type { DepartmentView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { t } from './words'

const { department } = defineProps<{ department: DepartmentView }>()
const emit = defineEmits<{ done: [message: string] }>()

const { code, name_zh, name_en, number = '' } = department
const form = useForm({
  draft: `rename ${code}`,
  initial: { zh: name_zh, en: name_en === name_zh ? '' : name_en, number },
})
const { values } = form

async function rename() {
  const names = { name_zh: values.zh.trim(), name_en: values.en.trim() || values.zh.trim() }
  await form.post('/reference/departments', { code, on: localDay(), ...names, number: values.number.trim() })
  emit('done', t.renamed(nameOf(names)))
}
</script>

<template>
  <AppForm :form="form" :action="rename" :submit-label="t.save">
    <TextField v-model="values.zh" name="name_zh" :label="t.name" v-bind="limits.name_zh" required autofocus />
    <TextField v-model="values.en" name="name_en" :label="t.nameInEnglish" v-bind="limits.name_en" />
    <TextField v-model="values.number" name="number" :label="t.number" v-bind="DefineDepartmentLimits.number" />
  </AppForm>
</template>
