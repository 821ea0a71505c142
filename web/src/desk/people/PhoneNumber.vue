<script setup lang="ts">
import { Eye } from '@lucide/vue'
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** A masked phone number, which one click reveals to the service centre. That is logged. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ revealed: [] }>()

const phone = ref('')
const loading = useAction()
const reveal = () =>
  loading.run(async () => {
    phone.value = (await api.post(url('/round/residents/{person_id}/phone', props.person), {})).phone
    emit('revealed')
  })
</script>

<template>
  <a v-if="phone" :href="`tel:${phone}`">{{ phone }}</a>
  <button v-else type="button" :title="t.show(t.fields.phone!)" :disabled="loading.busy" @click="reveal">
    <span class="unseen">{{ t.show(t.fields.phone!) }}</span>
    {{ person.phone }}
    <Eye />
  </button>
  <ErrorMessage :error="loading.error" />
</template>

<style scoped>
button {
  position: relative;
  display: inline-flex;
  align-items: center;
  gap: var(--gap-2);
  min-height: 1.5rem;
  padding: 0;
  border: 0;
  background: none;
  cursor: pointer;
}
.lucide,
button:hover {
  color: var(--river);
}
</style>
