<script setup lang="ts">
import { computed, ref } from 'vue'
import type { MeetingView } from '../../api/types'
import ActionForm from '../forms/ActionForm.vue'
import { dayOf } from '../queue/days'
import { nameOfCode } from '../queue/names'
import Work from '../queue/Work.vue'
import Agenda from './Agenda.vue'
import { t } from './words'

/** One meeting: who is there, what is decided on each item, and what else was resolved. */
const props = defineProps<{ meeting: MeetingView }>()
const emit = defineEmits<{ changed: [] }>()

/** The open form: a step of the meeting, or of one of its items. */
const open = ref({ step: '', item: '' })
const isCounted = computed(() => props.meeting.members != null)
const present = computed(() => {
  const { present: there, members, departments = [] } = props.meeting
  return isCounted.value
    ? [t.present(there!, members!), departments.map(nameOfCode).join(' ')].filter(Boolean).join(' · ')
    : ''
})

function finish() {
  open.value = { step: '', item: '' }
  emit('changed')
}
</script>

<template>
  <Work :number="t.held(dayOf(meeting.held_on))" :title="meeting.title" :about="present">
    <template #now>
      <p v-if="isCounted && !meeting.quorum" class="fault">{{ t.noQuorum }}</p>
      <ActionForm v-if="open.step && !open.item" :key="open.step" :view="{ meeting_id: meeting.meeting_id }" :step="open.step" @done="finish" @cancel="open.step = ''" />
      <button v-else-if="!isCounted" type="button" class="button main" @click="open = { step: 'take_attendance', item: '' }">{{ t.attendance }}</button>
      <button v-else-if="meeting.quorum" type="button" class="button" @click="open = { step: 'certify_resolution', item: '' }">{{ t.certify }}</button>
    </template>
    <Agenda :items="meeting.items">
      <template #default="{ item }">
        <ActionForm v-if="open.item === item.item_id" :key="open.step" :view="{ meeting_id: meeting.meeting_id, item_id: item.item_id }" :step="open.step" @done="finish" @cancel="open = { step: '', item: '' }" />
        <div v-else-if="meeting.quorum && !item.outcome" class="ways">
          <button type="button" class="button" @click="open = { step: 'adopt_resolution', item: item.item_id }">{{ t.adopt }}</button>
          <button type="button" class="button" @click="open = { step: 'decline_item', item: item.item_id }">{{ t.decline }}</button>
        </div>
      </template>
    </Agenda>
    <section v-if="meeting.certified?.length">
      <h3>{{ t.others }}</h3>
      <ul>
        <li v-for="each in meeting.certified" :key="each.resolution_id">
          <a :href="`/cases/${each.case_id}`">{{ each.text }}</a>
          <span class="soft">{{ [nameOfCode(each.grid), nameOfCode(each.category), each.due_on && dayOf(each.due_on)].filter(Boolean).join(' · ') }}</span>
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
section li {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
