<script setup lang="ts">
import { ref } from 'vue'
import { attempt } from '../../api/attempt'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PhoneRevealed } from '../../api/types'
import { t } from './words'

/** The number of somebody who was given a wrong answer. It is fetched on request, and never stored. */
const props = defineProps<{ questionId: string }>()

const UNKNOWN = ['reporter_unknown', 'no_phone']
const found = ref<PhoneRevealed>()
const asking = attempt()
const show = () =>
  asking.run(
    async () =>
      (found.value = await api.post(url('/questions/{question_id}/contact', { question_id: props.questionId }))),
    error => error instanceof Problem && UNKNOWN.includes(error.code) && (asking.fault = t.nobodyToRing),
  )
</script>

<template>
  <p v-if="found">{{ found.name }} <a :href="`tel:${found.phone}`">{{ found.phone }}</a></p>
  <p v-else-if="asking.fault === t.nobodyToRing" role="status">{{ asking.fault }}</p>
  <p v-else>
    <button type="button" class="button" :disabled="asking.busy" @click="show">{{ t.ringBack }}</button>
    <span v-if="asking.fault" class="fault" role="alert">{{ asking.fault }}</span>
  </p>
</template>
