<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { AddDepartmentLimits } from '../../api/lengths'
import type { DepartmentView } from '../../api/types'
import { uuid } from '../../lib/uuid'
import { nameOf } from '../../words/words'
import { today } from '../reference/data'
import { t } from './words'

const { department } = defineProps<{ department: DepartmentView }>()
const emit = defineEmits<{ done: [said: string] }>()

const chinese = ref(department.name_zh)
const english = ref(department.name_en === department.name_zh ? '' : department.name_en)
const sending = useAction()

const rename = () =>
  sending.run(async () => {
    const names = { name_zh: chinese.value, name_en: english.value || chinese.value }
    await api.post('/reference/departments', { key: uuid(), body: { code: department.code, on: today(), ...names } })
    emit('done', t.renamed(nameOf(names)))
  })
</script>

<template>
  <form @submit.prevent="rename">
    <div class="field"><label for="department-zh">{{ t.name }}</label><input id="department-zh" v-model.trim="chinese" class="input" v-bind="AddDepartmentLimits.name_zh" autocomplete="off" required autofocus></div>
    <div class="field"><label for="department-en">{{ t.nameInEnglish }}</label><input id="department-en" v-model.trim="english" class="input" v-bind="AddDepartmentLimits.name_en" autocomplete="off"></div>
    <p v-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
