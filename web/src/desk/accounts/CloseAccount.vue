<script setup lang="ts">
import { computed } from 'vue'
import { url } from '../../api/routes'
import type { StaffAccount } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { t } from '../words'
import { workplaceName, formatRoles, staff } from './staff'

/** Closes an account and hands its work to a successor. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const form = useForm({ draft: false, initial: { successor: '' } })
const { values } = form

/** Those who already work at the same place come first. */
const possibleSuccessors = computed(() => {
  const active = (staff.value ?? []).filter(
    colleague => colleague.state !== 'closed' && colleague.account_id !== props.account.account_id,
  )
  const worksElsewhere = (colleague: StaffAccount) =>
    colleague.community !== props.account.community || colleague.department !== props.account.department
  return active.sort((a, b) => Number(worksElsewhere(a)) - Number(worksElsewhere(b)))
})

async function closeAccount() {
  const body = values.successor === 'nobody' ? { unattended: true } : { successor: values.successor }
  await form.post(url('/accounts/{account_id}/close', props.account), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="closeAccount" :submit-label="t.closeAccount">
    <p>{{ t.closeAccountHow }}</p>
    <SelectField v-model="values.successor" name="successor" :label="t.successor" required>
      <option value="" disabled>{{ t.choosePlace }}</option>
      <option value="nobody">{{ t.noSuccessor }}</option>
      <option v-for="colleague in possibleSuccessors" :key="colleague.account_id" :value="colleague.account_id">
        {{
          [colleague.display_name, formatRoles(colleague.roles), workplaceName(colleague)].filter(Boolean).join(' · ')
        }}
      </option>
    </SelectField>
  </AppForm>
</template>
