<script setup lang="ts">
import { computed, ref } from 'vue'
import type { MeetingView, ProblemSummary } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { account, hasRole, places } from '../../session/session'
import ActionForm from '../../steps/ActionForm.vue'
import type { Answers } from '../../steps/form'
import { formatDateTime, formatFullDate } from '../../time/format'
import { Referred } from '../cockpit/recurring/lazyReferred'
import Work from '../queue/Work.vue'
import Agenda from './Agenda.vue'
import { hasReplied, stateOf, wasHeld } from './state'
import { t } from './words'

/** One meeting: who is there, what is decided on each item, and what else was resolved. */
const props = defineProps<{ meeting: MeetingView; problems: ProblemSummary[] }>()
const emit = defineEmits<{ changed: [] }>()

/** The open form: a step of the meeting, or of one of its items. */
const open = ref({ step: '', item: '' })
const isCounted = computed(() => props.meeting.members != null)
const present = computed(() => {
  const { present: there, members, departments = [], communities = [] } = props.meeting
  return isCounted.value
    ? [t.present(there!, members!), [...departments, ...communities].map(nameOfCode).join(' ')]
        .filter(Boolean)
        .join(' · ')
    : ''
})
const chairs = hasRole('dispatcher')
const isDecided = computed(() => !props.problems.length && props.meeting.items.every(({ outcome }) => outcome))

/** What a form begins with: what is on record, or for the attendance the committees that said they would come. */
const given = computed(() => {
  const { title, held_on, venue, members, present, departments, communities, notes = [] } = props.meeting
  const replies = new Map(notes.map(({ community, attends }) => [community, attends]))
  return {
    correct_meeting: { title, held_on, venue },
    correct_attendance: { members, present, departments, communities },
    take_attendance: { communities: [...replies.keys()].filter(each => replies.get(each)) },
  }[open.value.step]
})
/** A committee can open the cases of its own community only. */
const opens = (grid: string): boolean =>
  !hasRole('committee') || places.value.some(({ code, parent }) => code === grid && parent === account.value?.community)
const begin = (step: string) => (open.value = { step, item: '' })

function finish() {
  open.value = { step: '', item: '' }
  emit('changed')
}
</script>

<template>
  <Work :number="[t.held(formatFullDate(meeting.held_on)), meeting.venue].filter(Boolean).join(' · ')" :title="meeting.title" :about="present">
    <template #now>
      <p v-if="isCounted && !meeting.quorum" class="fault">{{ t.noQuorum }}</p>
      <ActionForm v-if="open.step && !open.item" :key="open.step" :view="{ meeting_id: meeting.meeting_id, given: (given ?? {}) as Answers }" :step="open.step" @done="finish" @cancel="open.step = ''" />
      <template v-else-if="meeting.closed_at">
        <p><strong>{{ stateOf(meeting) }}</strong> <span class="soft">{{ formatDateTime(meeting.closed_at) }}</span></p>
        <p v-if="meeting.deferred && !hasRole('committee')">{{ t.deferred(meeting.deferred) }}</p>
        <a v-if="wasHeld(meeting)" class="button" :href="`/public/conferences#${meeting.meeting_id}`">{{ t.published }}</a>
        <button v-if="chairs && meeting.quorum" type="button" class="button plain" @click="begin('certify_resolution')">{{ t.certify }}</button>
      </template>
      <template v-else-if="chairs">
        <button v-if="!isCounted" type="button" class="button main" @click="begin('take_attendance')">{{ t.attendance }}</button>
        <button v-else-if="meeting.quorum" type="button" class="button" @click="begin('certify_resolution')">{{ t.certify }}</button>
        <button v-if="wasHeld(meeting)" type="button" class="button" :class="{ main: isDecided || !meeting.quorum }" @click="begin('close_meeting')">{{ t.close }}</button>
        <button v-else type="button" class="button plain" @click="begin('close_meeting')">{{ t.callOff }}</button>
        <button type="button" class="button plain" @click="begin('correct_meeting')">{{ t.correctNotice }}</button>
      </template>
      <button v-else-if="hasRole('committee')" type="button" class="button" :class="{ main: !hasReplied(meeting) }" @click="begin('reply_to_meeting')">{{ hasReplied(meeting) ? t.replyAgain : t.reply }}</button>
      <button v-if="chairs && isCounted && !open.step" type="button" class="button plain" @click="begin('correct_attendance')">{{ t.correctAttendance }}</button>
    </template>
    <p v-if="meeting.invited?.length" class="soft">{{ t.invited(meeting.invited.map(nameOfCode).join(' / ')) }}</p>
    <section v-if="meeting.notes?.length">
      <h3>{{ t.notes }}</h3>
      <ul>
        <li v-for="(each, index) in meeting.notes" :key="index">
          <span class="soft">{{ formatDateTime(each.at) }} · {{ each.community ? t.replied(nameOfCode(each.community), !!each.attends) : t.corrected(each.earlier!) }}</span>
          <span class="text">{{ each.text }}</span>
        </li>
      </ul>
    </section>
    <Agenda :items="meeting.items">
      <template #default="{ item }">
        <ActionForm v-if="open.item === item.item_id" :key="open.step" :view="{ meeting_id: meeting.meeting_id, item_id: item.item_id }" :step="open.step" @done="finish" @cancel="open = { step: '', item: '' }" />
        <div v-else-if="chairs && meeting.quorum && !item.outcome" class="ways">
          <button type="button" class="button" @click="open = { step: 'adopt_resolution', item: item.item_id }">{{ t.adopt }}</button>
          <button type="button" class="button" @click="open = { step: 'decline_item', item: item.item_id }">{{ t.decline }}</button>
        </div>
      </template>
    </Agenda>
    <Referred v-if="problems.length && !meeting.closed_at" :problems="problems" :meeting-id="chairs && meeting.quorum ? meeting.meeting_id : ''" @changed="finish" />
    <section v-if="meeting.certified?.length">
      <h3>{{ t.others }}</h3>
      <ul>
        <li v-for="each in meeting.certified" :key="each.resolution_id">
          <a v-if="opens(each.grid)" :href="`/cases/${each.case_id}`">{{ each.text }}</a>
          <span v-else>{{ each.text }}</span>
          <span class="soft">{{ [nameOfCode(each.grid), nameOfCode(each.category), each.due_on && formatFullDate(each.due_on)].filter(Boolean).join(' · ') }}</span>
        </li>
      </ul>
    </section>
  </Work>
</template>

<style scoped>
.ways {
  display: flex;
  gap: var(--gap-2);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
section li {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
