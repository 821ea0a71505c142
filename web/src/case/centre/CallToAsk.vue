<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { hasRole } from '../../session/session'
import { t as callWords } from '../handling/words'
import { useReporterPhone } from './reporterPhone'
import { t } from './words'

/** Reveals a caller's phone number to staff who relay an open question. */
const props = defineProps<{ view: CaseView }>()

const STAFF_CHANNELS = ['hotline', 'phone', 'counter']
const canCall = computed(
  () =>
    (STAFF_CHANNELS.includes(props.view.channel) || !!props.view.shared_phone) &&
    allows(props.view, 'answer_question') &&
    ['dispatcher', 'hotline', 'clerk'].some(hasRole),
)
const { contact, lookup, revealPhone } = useReporterPhone(
  () => api.post(url('/cases/{case_id}/question/contact', props.view)),
  () => t.nobodyToAsk,
)
</script>

<template>
  <div v-if="canCall" class="wrap unprinted">
    <p>
      {{ view.shared_phone ? t.ringSharedPhone : t.ringToAsk }} {{ contact?.name ? callWords.name(contact.name) : '' }}
    </p>
    <a v-if="contact" class="button" :href="`tel:${contact.phone}`">{{ callWords.call(contact.phone) }}</a>
    <button v-else type="button" class="button" :disabled="lookup.busy" @click="revealPhone">
      {{ callWords.show }}
    </button>
    <p v-if="lookup.error" role="alert">{{ lookup.error }}</p>
  </div>
</template>
