<script setup lang="ts">
import { computed, ref } from 'vue'
import { callerId } from '../../api/call'
import { useQuery, refreshAll } from '../../api/query'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { t } from './words'

// Lets a department or street office choose who approves its answers.

const colleagues = useQuery(() => '/department/colleagues').data
const saved = useQuery(() => '/department/approvers').data
const form = useForm({ draft: false, keepValues: true, initial: () => ({ accounts: saved.value?.accounts ?? [] }) })
const mayChange = computed(() => !saved.value?.accounts.length || saved.value.accounts.some(id => id === callerId()))
const isSaved = ref(false)

async function save() {
  await form.post('/department/approvers', { accounts: form.values.accounts })
  isSaved.value = true
  refreshAll()
}
</script>

<template>
  <AppForm v-if="colleagues && saved" :form="form" :action="save" :submit-label="mayChange ? t.save : undefined">
    <p class="soft">{{ t.reviewHow }}</p>
    <FormField :label="t.approvers" name="accounts" :hint="mayChange ? '' : t.onlyApprovers" group>
      <label v-for="{ account_id: id, name } in colleagues.items" :key="id" class="wrap">
        <input
          v-model="form.values.accounts"
          type="checkbox"
          :value="id"
          :disabled="!mayChange"
          @change="isSaved = false"
        />
        {{ name }}
      </label>
    </FormField>
    <p v-if="isSaved" role="status">{{ t.saved }}</p>
  </AppForm>
</template>
