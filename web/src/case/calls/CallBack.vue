<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { PhoneRevealed } from '../../api/types'
import { t } from './words'

/** Reveals a caller's phone number on request. It is never stored. */
const props = defineProps<{ label: string; reveal: () => Promise<PhoneRevealed> }>()

const NO_PHONE_CODES = ['reporter_unknown', 'no_phone']
const contact = ref<PhoneRevealed>()
const loading = useAction()
const loadContact = () =>
  loading.run(
    async () => (contact.value = await props.reveal()),
    error => {
      if (error instanceof Problem && NO_PHONE_CODES.includes(error.code)) loading.error = t.nobodyToRing
    },
  )
</script>

<template>
  <p v-if="contact">
    {{ contact.name }}
    <a :href="`tel:${contact.phone}`">{{ contact.phone }}</a>
  </p>
  <p v-else-if="loading.error === t.nobodyToRing" role="status">{{ loading.error }}</p>
  <p v-else>
    <button type="button" class="button" :disabled="loading.busy" @click="loadContact">{{ label }}</button>
    <span v-if="loading.error" class="fault" role="alert">{{ loading.error }}</span>
  </p>
</template>
