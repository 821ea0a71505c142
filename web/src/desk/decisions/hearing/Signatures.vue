<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { SignMinutesLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { HearingView, SignMinutes } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import type { Participant, Participants } from './participants'
import { signatureOf, t } from './words'

/** The minutes, and who has signed them. Staff record a signature on paper, a refusal, or that somebody has left. */
const props = defineProps<{
  hearing: HearingView
  panel: Participant[]
  minutes: NonNullable<Participants['minutes']>
}>()
const emit = defineEmits<{ changed: [] }>()
const refusing = ref('')
const reason = ref('')
const sending = useAction({ concurrent: true })
const present = computed(() => props.panel.filter(each => each.present))

const record = ({ registration_id }: Participant, answer: Omit<SignMinutes, 'registration_id'>) =>
  sending.run(async () => {
    const body = { ...answer, registration_id, minutes_sha256: props.minutes.sha256 }
    await api.post(url('/hearings/{hearing_id}/signatures', props.hearing), body).finally(() => emit('changed'))
    if (refusing.value === registration_id) refusing.value = reason.value = ''
  })
function sign(one: Participant) {
  const isLast = props.hearing.automatic && present.value.every(each => each.signed || each === one)
  if (!isLast || confirm(t.lastSignature)) void record(one, { signs: true, on_paper: true })
}
</script>

<template>
  <section class="participants" :aria-label="t.signatures">
    <h3>{{ t.signatures }}</h3>
    <p class="card text">{{ minutes.text }}</p>
    <p class="soft">{{ t.signaturesHow }}</p>
    <ErrorMessage :error="sending.error" />
    <ul>
      <li v-for="each in present" :key="each.registration_id">
        <span>{{ each.name }} <span class="soft">{{ t.seat(each.seat!) }} {{ each.mark }}</span> <strong>{{ signatureOf(each) }}</strong></span>
        <template v-if="each.signed === null || each.on_paper">
          <button v-if="!each.signed" type="button" class="button" :aria-label="`${each.name} ${t.signs}`" @click="sign(each)">{{ t.signs }}</button>
          <button v-if="!each.absent" type="button" class="button plain" :aria-label="`${each.name} ${t.hasLeft}`" @click="record(each, { signs: false, absent: true })">{{ t.hasLeft }}</button>
          <button type="button" class="button plain" :aria-expanded="refusing === each.registration_id" :aria-label="`${each.name} ${t.refuses}`" @click="refusing = each.registration_id">{{ t.refuses }}</button>
        </template>
        <form v-if="refusing === each.registration_id" class="line" @submit.prevent="record(each, { signs: false, reason })">
          <input v-model="reason" class="input" :aria-label="t.why" :placeholder="t.why" v-bind="SignMinutesLimits.reason" required>
          <button class="button" :disabled="sending.busy">{{ t.refuses }}</button>
        </form>
      </li>
    </ul>
  </section>
</template>
