<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { StaffAccount } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import { placeOf, rolesOf, staff } from './staff'

/** Somebody leaves: who takes over, and then the end of the account. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const successor = ref('')
const sending = useAction()

// Those who already work at the same place come first.
const others = computed(() => {
  const open = (staff.value ?? []).filter(
    each => each.state !== 'closed' && each.account_id !== props.account.account_id,
  )
  const near = (each: StaffAccount) =>
    Number(each.community !== props.account.community || each.department !== props.account.department)
  return open.sort((one, other) => near(one) - near(other))
})

async function close() {
  const body = successor.value === 'nobody' ? { unattended: true } : { successor: successor.value }
  await sending.run(async () => {
    await api.post(url('/accounts/{account_id}/close', props.account), body)
    emit('done')
  })
}
</script>

<template>
  <form @submit.prevent="close">
    <p>{{ t.closeAccountHow }}</p>
    <div class="field">
      <label for="successor">{{ t.successor }}</label>
      <select id="successor" v-model="successor" class="input" required>
        <option value="" disabled>{{ t.choosePlace }}</option>
        <option value="nobody">{{ t.noSuccessor }}</option>
        <option v-for="each in others" :key="each.account_id" :value="each.account_id">{{ [each.display_name, rolesOf(each.roles), placeOf(each)].filter(Boolean).join(' · ') }}</option>
      </select>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.closeAccount }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
