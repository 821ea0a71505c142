<script setup lang="ts">
import { ref } from 'vue'
import type { AgendaTask } from '../../api/types'
import { nameOfCode } from '../../district/names'
import PageSection from '../../ui/layout/PageSection.vue'
import RulingForm from '../tasks/RulingForm.vue'
import { t as taskWords } from '../tasks/words'
import { describeResolution } from './state'
import { t } from './words'

/** The disputed tasks on an agenda. With `meetingId`, the chair can record or correct their resolutions. */
defineProps<{ tasks: AgendaTask[]; meetingId: string }>()
const emit = defineEmits<{ changed: [] }>()
const opened = ref('')
const keyOf = ({ task_id, dispute }: AgendaTask): string => `${task_id} ${dispute.ground}`

function onDone() {
  opened.value = ''
  emit('changed')
}
</script>

<template>
  <PageSection :heading="t.tasks">
    <ul>
      <li v-for="task in tasks" :key="keyOf(task)">
        <p class="user-text">{{ task.text }}</p>
        <p class="soft">
          {{ nameOfCode(task.department) }} → {{ nameOfCode(task.community) }} ·
          {{ taskWords.grounds[task.dispute.ground] }}
        </p>
        <p class="user-text">{{ task.dispute.reason }}</p>
        <p v-if="task.assignment" class="user-text">
          <strong>{{ describeResolution(task) }}</strong>
        </p>
        <RulingForm
          v-if="opened === keyOf(task)"
          :task="{ task_id: task.task_id, disputed_at: task.assignment ? null : task.dispute.at }"
          :meeting-id="meetingId"
          @done="onDone"
        />
        <div v-else-if="meetingId">
          <button type="button" class="button" :class="{ plain: task.assignment }" @click="opened = keyOf(task)">
            {{ task.assignment ? t.correctResolution : t.resolve }}
          </button>
        </div>
      </li>
    </ul>
  </PageSection>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
}
</style>
