<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { StaffAccount } from '../api/types'
import { uuid } from '../outbox/ids'
import { placeOf, rolesOf, staff } from './staff'
import { said } from './words'

/** Somebody leaves: who takes over, and then the end of the account. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const successor = ref('')
const fault = ref('')
const busy = ref(false)

// Those who already work at the same place come first.
const others = computed(() => {
  const open = (staff.value ?? []).filter(each => each.state !== 'closed' && each.account_id !== props.account.account_id)
  const near = (each: StaffAccount) => Number(each.community !== props.account.community || each.department !== props.account.department)
  return open.sort((one, other) => near(one) - near(other))
})

async function close() {
  busy.value = true
  fault.value = ''
  const body = successor.value === 'nobody' ? { unattended: true } : { successor: successor.value }
  try {
    await api.post(url('/accounts/{account_id}/close', props.account), { key: uuid(), body })
    emit('done')
  } catch (error) {
    fault.value = (error as Error).message
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <form @submit.prevent="close">
    <p>{{ said.closeAccountHow }}</p>
    <div class="field">
      <label for="successor">{{ said.successor }}</label>
      <select id="successor" v-model="successor" class="input" required>
        <option value="" disabled>{{ said.choosePlace }}</option>
        <option value="nobody">{{ said.noSuccessor }}</option>
        <option v-for="each in others" :key="each.account_id" :value="each.account_id">{{ [each.display_name, rolesOf(each.roles), placeOf(each)].filter(Boolean).join(' · ') }}</option>
      </select>
    </div>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <button class="button main" :disabled="busy">{{ said.closeAccount }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
