<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { MeetingView } from '../../api/types'
import { readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import Meeting from './Meeting.vue'
import { stateOf } from './state'
import Waiting from './Waiting.vue'
import { t } from './words'

/** 联席会议: the cases that three return visits could not close, and the meetings that decide on them. */
const WAITING = 'waiting'
const { chosen, choose } = useChoice()
const found = read(() => '/conference/agenda')
const agenda = found.answer
const referred = read(() => url('/recurring-problems', { view: 'referred', limit: 200 }), { isPrivate: true })
const problems = computed(() => referred.answer.value?.items ?? [])
const refresh = () => Promise.all([found.refresh(), referred.refresh()])
void readNames()

const rows = computed<Row[]>(() => [
  {
    key: WAITING,
    name: t.waiting,
    hint: t.items((agenda.value?.waiting.length ?? 0) + problems.value.length),
    waits: true,
  },
  ...(agenda.value?.meetings ?? []).map(each => ({
    key: each.meeting_id,
    name: each.title,
    hint: [t.held(formatFullDate(each.held_on)), t.decided(decidedIn(each), itemsIn(each))].join(' · '),
    state: stateOf(each),
    waits: !each.closed_at,
  })),
])
const meeting = computed(() => agenda.value?.meetings.find(each => each.meeting_id === chosen.value))
const shown = computed(() => (meeting.value ? chosen.value : WAITING))

const itemsIn = ({ items, closed_at }: MeetingView): number => items.length + (closed_at ? 0 : problems.value.length)
const decidedIn = ({ items }: MeetingView): number => items.filter(({ outcome }) => outcome).length
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools"><p class="soft">{{ t.why }}</p></div>
      <Listing :reading="found" :empty="false" nothing=""><Rows v-if="agenda" :rows="rows" :chosen="shown" @choose="choose" /></Listing>
    </template>
    <template v-if="agenda">
      <Meeting v-if="meeting" :key="meeting.meeting_id" :meeting="meeting" :problems="problems" @changed="refresh" />
      <Waiting v-else :items="agenda.waiting" :problems="problems" @convened="id => found.refresh().then(() => choose(id))" />
    </template>
  </Panes>
</template>
