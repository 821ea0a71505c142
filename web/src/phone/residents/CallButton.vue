<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { t } from '../../care/updates/words'
import { t as care } from '../../care/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** Fetches a number, which is recorded, and offers to dial it. */
const props = defineProps<{ personId: string; emergency?: boolean }>()
const phone = ref('')
const loading = useAction()
const reveal = () =>
  loading.run(async () => {
    const path = url('/round/residents/{person_id}/phone', { person_id: props.personId })
    phone.value = (await api.post(path, { emergency: props.emergency })).phone
  })
</script>

<template>
  <a v-if="phone" class="button" :href="`tel:${phone}`">{{ care.ringContact(phone) }}</a>
  <button v-else type="button" class="button" :disabled="loading.busy" @click="reveal">
    {{ emergency ? t.ringContact : t.ring }}
  </button>
  <ErrorMessage :error="loading.error" />
</template>
