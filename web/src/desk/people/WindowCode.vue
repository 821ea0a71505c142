<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView, WindowCode } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** A code to sign in with, for somebody who stands at the window and cannot get one by phone. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const made = ref<WindowCode>()
const sending = useAction()

const handOut = () =>
  sending.run(async () => {
    made.value = await api.post(url('/people/{person_id}/window-codes', props.person))
  })
</script>

<template>
  <form @submit.prevent="made ? emit('done', t.windowCodeGiven) : handOut()">
    <h3>{{ t.windowCode }}</h3>
    <template v-if="made">
      <output>{{ made.code.replace(/(\d{4})(?=\d)/g, '$1 ') }}</output>
      <p>{{ t.windowCodeUse(made.valid_minutes) }}</p>
      <button class="button main">{{ t.windowCodeDone }}</button>
    </template>
    <template v-else>
      <p>{{ t.windowCodeHow }}</p>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.makeWindowCode }}</button>
      <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
    </template>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
output {
  font-size: var(--size-l);
  font-weight: 600;
  font-variant-numeric: tabular-nums;
}
</style>
