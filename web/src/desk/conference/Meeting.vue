<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import type { MeetingView, ProblemSummary } from '../../api/types'
import { categoryLabel, nameOfCode } from '../../district/names'
import { placeLabel } from '../../district/placeLabel'
import { account, hasRole, places } from '../../session/session'
import type { StepValues } from '../../steps/schema'
import { formatDateTime, formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { Referred } from '../cockpit/recurring/lazyReferred'
import Agenda from './Agenda.vue'
import { describeOwner, hasReplied, isUpcoming, meetingStatus, wasHeld } from './state'
import { t } from './words'

const ActionForm = defineAsyncComponent(() => import('../../steps/ActionForm.vue'))
const DisputedTasks = defineAsyncComponent(() => import('./DisputedTasks.vue'))
const Minutes = defineAsyncComponent(() => import('./Minutes.vue'))

/** A meeting: its attendance, the decision on each agenda item, and other resolutions. */
const props = defineProps<{ meeting: MeetingView; problems: ProblemSummary[] }>()
const emit = defineEmits<{ changed: [] }>()

/** The open form: a step of the meeting, or of one of its items. */
const openForm = ref({ step: '', item: '' })
const hasAttendance = computed(() => props.meeting.members != null)
const attendanceSummary = computed(() => {
  const { present: presentCount, members, departments = [], communities = [] } = props.meeting
  if (!hasAttendance.value) return ''
  const names = [...departments, ...communities].map(nameOfCode).join(' ')
  return [t.present(presentCount!, members!), names].filter(Boolean).join(' · ')
})
const isChair = hasRole('dispatcher')
const isAllDecided = computed(() => {
  const { items, tasks = [] } = props.meeting
  return !props.problems.length && items.every(({ outcome }) => outcome) && tasks.every(({ assignment }) => assignment)
})

/** Corrections start from the recorded values. Attendance starts with the committees that accepted the invitation. */
const formDefaults = computed(() => {
  const { title, held_on, venue, members, present, departments, communities, notes = [] } = props.meeting
  const replies = new Map(notes.map(({ community, attends }) => [community, attends]))
  return {
    correct_meeting: { title, held_on, venue },
    correct_attendance: { members, present, departments, communities },
    take_attendance: { communities: [...replies.keys()].filter(each => replies.get(each)) },
  }[openForm.value.step]
})
/** A committee can open the cases of its own community only. */
const canOpenCasesIn = (grid: string): boolean =>
  !hasRole('committee') || places.value.some(({ code, parent }) => code === grid && parent === account.value?.community)
const openMeetingForm = (step: string) => (openForm.value = { step, item: '' })

function onDone() {
  openForm.value = { step: '', item: '' }
  emit('changed')
}
</script>

<template>
  <PageLayout :heading="meeting.title" wide-rail>
    <template #above>
      <span class="soft">
        {{ [t.held(formatFullDate(meeting.held_on)), meeting.venue].filter(Boolean).join(' · ') }}
      </span>
    </template>
    <template #meta>{{ attendanceSummary }}</template>
    <p v-if="meeting.invited?.length" class="soft">{{ t.invited(meeting.invited.map(nameOfCode).join(' / ')) }}</p>
    <PageSection v-if="meeting.notes?.length" :heading="t.notes">
      <ul>
        <li v-for="(each, index) in meeting.notes" :key="index">
          <span class="soft">
            {{ formatDateTime(each.at) }} ·
            {{ each.community ? t.replied(nameOfCode(each.community), !!each.attends) : t.corrected(each.earlier!) }}
          </span>
          <span class="user-text">{{ each.text }}</span>
        </li>
      </ul>
    </PageSection>
    <Agenda :items="meeting.items">
      <template #default="{ item }">
        <ActionForm
          v-if="openForm.item === item.item_id"
          :key="openForm.step"
          :view="{ meeting_id: meeting.meeting_id, item_id: item.item_id }"
          :step="openForm.step"
          @done="onDone"
          @cancel="openForm = { step: '', item: '' }"
        />
        <div v-else-if="isChair && meeting.quorum && !item.outcome" class="ways">
          <button type="button" class="button" @click="openForm = { step: 'adopt_resolution', item: item.item_id }">
            {{ t.adopt }}
          </button>
          <button type="button" class="button" @click="openForm = { step: 'decline_item', item: item.item_id }">
            {{ t.decline }}
          </button>
        </div>
      </template>
    </Agenda>
    <DisputedTasks
      v-if="meeting.tasks?.length"
      :tasks="meeting.tasks"
      :meeting-id="isChair && meeting.quorum ? meeting.meeting_id : ''"
      @changed="onDone"
    />
    <Referred
      v-if="problems.length && !meeting.closed_at"
      :problems="problems"
      :meeting-id="isChair && meeting.quorum ? meeting.meeting_id : ''"
      @changed="onDone"
    />
    <PageSection v-if="meeting.certified?.length" :heading="t.others">
      <ul>
        <li v-for="each in meeting.certified" :key="each.resolution_id">
          <a v-if="canOpenCasesIn(each.grid)" :href="`/cases/${each.case_id}`">{{ each.text }}</a>
          <span v-else>{{ each.text }}</span>
          <span class="soft">
            {{
              [placeLabel(each.grid), categoryLabel(each, each.recorded_at), describeOwner(each)]
                .filter(Boolean)
                .join(' · ')
            }}
          </span>
        </li>
      </ul>
    </PageSection>
    <template #rail>
      <div class="stack">
        <p v-if="hasAttendance && !meeting.quorum" class="fault">{{ t.noQuorum }}</p>
        <ActionForm
          v-if="openForm.step && !openForm.item"
          :key="openForm.step"
          :view="{ meeting_id: meeting.meeting_id, given: (formDefaults ?? {}) as StepValues }"
          :step="openForm.step"
          @done="onDone"
          @cancel="openForm.step = ''"
        />
        <template v-else-if="meeting.closed_at">
          <p>
            <strong>{{ meetingStatus(meeting) }}</strong>
            {{ ' ' }}
            <span class="soft">{{ formatDateTime(meeting.closed_at) }}</span>
          </p>
          <p v-if="meeting.deferred && !hasRole('committee')">{{ t.deferred(meeting.deferred) }}</p>
          <a v-if="wasHeld(meeting)" class="button" :href="`/public/conferences#${meeting.meeting_id}`">
            {{ t.published }}
          </a>
          <button
            v-if="isChair && meeting.quorum"
            type="button"
            class="button plain"
            @click="openMeetingForm('certify_resolution')"
          >
            {{ t.certify }}
          </button>
        </template>
        <template v-else-if="isChair">
          <p v-if="isUpcoming(meeting)" class="soft">{{ t.ahead }}</p>
          <button
            v-else-if="!hasAttendance"
            type="button"
            class="button main"
            @click="openMeetingForm('take_attendance')"
          >
            {{ t.attendance }}
          </button>
          <button
            v-else-if="meeting.quorum"
            type="button"
            class="button"
            @click="openMeetingForm('certify_resolution')"
          >
            {{ t.certify }}
          </button>
          <button
            v-if="wasHeld(meeting)"
            type="button"
            class="button"
            :class="{ main: isAllDecided || !meeting.quorum }"
            @click="openMeetingForm('close_meeting')"
          >
            {{ t.close }}
          </button>
          <button v-else type="button" class="button plain" @click="openMeetingForm('close_meeting')">
            {{ t.callOff }}
          </button>
          <button type="button" class="button plain" @click="openMeetingForm('correct_meeting')">
            {{ t.correctNotice }}
          </button>
        </template>
        <button
          v-else-if="hasRole('committee')"
          type="button"
          class="button"
          :class="{ main: !hasReplied(meeting) }"
          @click="openMeetingForm('reply_to_meeting')"
        >
          {{ hasReplied(meeting) ? t.replyAgain : t.reply }}
        </button>
        <Minutes v-if="wasHeld(meeting) && !openForm.step" :meeting="meeting" />
        <button
          v-if="isChair && hasAttendance && !openForm.step"
          type="button"
          class="button plain"
          @click="openMeetingForm('correct_attendance')"
        >
          {{ t.correctAttendance }}
        </button>
      </div>
    </template>
  </PageLayout>
</template>

<style scoped>
.ways {
  display: flex;
  gap: var(--gap-2);
}
section li {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
