<script setup lang="ts">
import { read } from '../../../api/answers'
import { url } from '../../../api/routes'
import Listing from '../../../ui/Listing.vue'
import { t as ofDecisions } from '../words'
import Attendance from './Attendance.vue'
import { readParticipants } from './participants'
import Prints from './Prints.vue'
import { dayAndTime, t } from './words'

/** One hearing as the service centre works on it: its participants and its papers. */
const props = defineProps<{ hearingId: string }>()
const found = read(() => url('/hearings/{hearing_id}', { hearing_id: props.hearingId }))
const hearing = found.answer
const { people, refresh, reveal } = readParticipants(props.hearingId, () => hearing.value?.state)
const readAgain = () => Promise.all([found.refresh(), refresh()])
</script>

<template>
  <Listing v-if="!hearing" :reading="found" :empty="false" nothing="" />
  <article v-else class="stack">
    <header>
      <p class="soft">{{ ofDecisions.hearingStates[hearing.state] }}</p>
      <h2>{{ hearing.title }}</h2>
      <p>{{ t.whenAndWhere(dayAndTime(hearing.opened_at ?? hearing.held_at!), hearing.venue) }}</p>
      <p v-if="hearing.state === 'registration'">{{ t.closes(dayAndTime(hearing.registration_until!)) }}</p>
    </header>
    <Prints :hearing="hearing" :people="people" :reveal="reveal" />
    <Attendance :hearing="hearing" :people="people" @changed="readAgain" />
  </article>
</template>

<style scoped>
article {
  max-width: 48rem;
  padding: var(--gap-6);
  overflow-wrap: anywhere;
}
</style>
