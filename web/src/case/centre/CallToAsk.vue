<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, PhoneRevealed } from '../../api/types'
import { hasRole } from '../../session/session'
import { t as ofCalls } from '../handling/words'
import { t } from './words'

/** A caller's number, for those who pass an open question on to them. It is fetched on request, and never stored. */
const props = defineProps<{ view: CaseView }>()

const TAKEN_BY_STAFF = ['hotline', 'phone', 'counter']
const UNKNOWN = ['reporter_unknown', 'no_phone']
const isOffered = computed(
  () =>
    TAKEN_BY_STAFF.includes(props.view.channel) &&
    allows(props.view, 'answer_question') &&
    ['dispatcher', 'hotline', 'clerk'].some(hasRole),
)
const found = ref<PhoneRevealed>()
const asking = useAction()
const show = () =>
  asking.run(
    async () => (found.value = await api.post(url('/cases/{case_id}/question/contact', props.view))),
    error => error instanceof Problem && UNKNOWN.includes(error.code) && (asking.error = t.nobodyToAsk),
  )
</script>

<template>
  <div v-if="isOffered" class="wrap unprinted">
    <p>{{ t.ringToAsk }} {{ found?.name ? ofCalls.name(found.name) : '' }}</p>
    <a v-if="found" class="button" :href="`tel:${found.phone}`">{{ ofCalls.call(found.phone) }}</a>
    <button v-else type="button" class="button" :disabled="asking.busy" @click="show">{{ ofCalls.show }}</button>
    <p v-if="asking.error" role="alert">{{ asking.error }}</p>
  </div>
</template>
