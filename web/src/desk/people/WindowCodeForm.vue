<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView, WindowCode } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import { t } from './words'

/** Issues a sign-in code to a resident at the service counter who cannot receive one by phone. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const issued = ref<WindowCode>()
const form = useForm({ draft: false, initial: {} })

async function issueCode() {
  issued.value = await api.post(url('/people/{person_id}/window-codes', props.person))
}
</script>

<template>
  <div v-if="issued" class="stack">
    <h3>{{ t.windowCode }}</h3>
    <output>{{ issued.code.replace(/(\d{4})(?=\d)/g, '$1 ') }}</output>
    <p>{{ t.windowCodeUse(issued.valid_minutes) }}</p>
    <button type="button" class="button main" @click="emit('done', t.windowCodeGiven)">{{ t.windowCodeDone }}</button>
  </div>
  <AppForm v-else :form="form" :action="issueCode" :submit-label="t.makeWindowCode" @cancel="emit('cancel')">
    <h3>{{ t.windowCode }}</h3>
    <p>{{ t.windowCodeHow }}</p>
  </AppForm>
</template>

<style scoped>
output {
  font-size: var(--size-l);
  font-weight: 600;
  font-variant-numeric: tabular-nums;
}
</style>
