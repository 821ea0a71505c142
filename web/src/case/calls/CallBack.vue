<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { PhoneRevealed } from '../../api/types'
import { t } from './words'

/** The number of a caller who is to be rung back. It is fetched on request, and never stored. */
const props = defineProps<{ label: string; reveal: () => Promise<PhoneRevealed> }>()

const UNKNOWN = ['reporter_unknown', 'no_phone']
const found = ref<PhoneRevealed>()
const asking = useAction()
const show = () =>
  asking.run(
    async () => (found.value = await props.reveal()),
    error => error instanceof Problem && UNKNOWN.includes(error.code) && (asking.error = t.nobodyToRing),
  )
</script>

<template>
  <p v-if="found">{{ found.name }} <a :href="`tel:${found.phone}`">{{ found.phone }}</a></p>
  <p v-else-if="asking.error === t.nobodyToRing" role="status">{{ asking.error }}</p>
  <p v-else>
    <button type="button" class="button" :disabled="asking.busy" @click="show">{{ label }}</button>
    <span v-if="asking.error" class="fault" role="alert">{{ asking.error }}</span>
  </p>
</template>
