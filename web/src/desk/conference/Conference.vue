<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { MeetingView } from '../../api/types'
import { readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import Meeting from './Meeting.vue'
import { findMeeting, meetingStatus } from './state'
import WaitingItems from './WaitingItems.vue'
import { t } from './words'

// 联席会议: the cases that three return visits could not close, and the meetings that decide on them.

const WAITING_KEY = 'waiting'
const { chosen, choose } = useChoice()
const agendaQuery = useQuery(() => '/conference/agenda')
const agenda = agendaQuery.data
const problemsQuery = useQuery(() => url('/recurring-problems', { view: 'referred', limit: 200 }))
const problems = computed(() => problemsQuery.data.value?.items ?? [])
const refresh = () => Promise.all([agendaQuery.refresh(), problemsQuery.refresh()])
void readNames()

const rows = computed<Row[]>(() => [
  {
    key: WAITING_KEY,
    name: t.waiting,
    hint: t.items((agenda.value?.waiting.length ?? 0) + problems.value.length),
    waits: true,
  },
  ...(agenda.value?.meetings ?? []).map(meeting => ({
    key: meeting.meeting_id,
    name: meeting.title,
    hint: [t.held(formatFullDate(meeting.held_on)), t.decided(countDecided(meeting), countItems(meeting))].join(' · '),
    state: meetingStatus(meeting),
    waits: !meeting.closed_at,
  })),
])
const selectedMeeting = computed(() => findMeeting(agenda.value?.meetings ?? [], chosen.value))
const highlightedKey = computed(() => selectedMeeting.value?.meeting_id ?? WAITING_KEY)

/** Count a meeting's agenda items. Until it closes, the referred problems count too. */
const countItems = ({ items, tasks = [], closed_at }: MeetingView): number =>
  items.length + tasks.length + (closed_at ? 0 : problems.value.length)
const countDecided = ({ items, tasks = [] }: MeetingView): number =>
  items.filter(({ outcome }) => outcome).length + tasks.filter(({ assignment }) => assignment).length
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <p class="soft">{{ t.why }}</p>
    </template>
    <template #list>
      <Listing :query="agendaQuery" :empty="false" empty-text="">
        <Rows v-if="agenda" :rows="rows" :chosen="highlightedKey" @choose="choose" />
      </Listing>
    </template>
    <template v-if="agenda">
      <Meeting
        v-if="selectedMeeting"
        :key="selectedMeeting.meeting_id"
        :meeting="selectedMeeting"
        :problems="problems"
        @changed="refresh"
      />
      <WaitingItems
        v-else
        :items="agenda.waiting"
        :problems="problems"
        @convened="id => agendaQuery.refresh().then(() => choose(id))"
      />
    </template>
  </Panes>
</template>
