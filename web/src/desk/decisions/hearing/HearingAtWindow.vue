<script setup lang="ts">
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import { t as decisionWords } from '../../../decisions/words'
import Tag from '../../../ui/Tag.vue'
import Attendance from './Attendance.vue'
import { useParticipants } from './participants'
import Prints from './Prints.vue'
import { formatMeetingTime, t } from './words'

/** The service centre's view of a hearing: participants and print-outs. */
const props = defineProps<{ hearingId: string }>()
const hearingQuery = useQuery(() => url('/hearings/{hearing_id}', { hearing_id: props.hearingId }))
const hearing = hearingQuery.data
const { people, refresh: refreshParticipants, reveal } = useParticipants(props.hearingId, () => hearing.value?.state)
const reload = () => Promise.all([hearingQuery.refresh(), refreshParticipants()])
</script>

<template>
  <Listing v-if="!hearing" :query="hearingQuery" :empty="false" empty-text="" />
  <PageLayout v-else :heading="hearing.title" narrow>
    <template #above>
      <Tag>{{ decisionWords.hearingStates[hearing.state] }}</Tag>
    </template>
    <div>
      <p>{{ t.whenAndWhere(formatMeetingTime(hearing.opened_at ?? hearing.held_at!), hearing.venue) }}</p>
      <p v-if="hearing.state === 'registration'">{{ t.closes(formatMeetingTime(hearing.registration_until!)) }}</p>
    </div>
    <Prints :hearing="hearing" :people="people" :reveal="reveal" />
    <Attendance :hearing="hearing" :people="people" @changed="reload" />
  </PageLayout>
</template>
