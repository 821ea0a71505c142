<script setup lang="ts">
import { formatYuan } from './format'
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { OwnTask } from '../../api/types'
import { communities, nameOfCode } from '../../district/names'
import { account, isOffered, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate, formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** 费随事转: the tasks that one's department has given or one's community was given, each with its money. */
const own = account.value?.department ?? ''
const list = read(() => '/tasks/entry-list').answer
const reading = read(() => '/tasks/own', { isPrivate: true })
const allowed = computed(() => list.value?.items.filter(({ departments }) => departments.includes(own)) ?? [])
const option = (each: { code: string; name_zh: string; name_en: string }) => ({ value: each.code, label: nameOf(each) })
const { openStep } = useStepDialog()

const propose = () =>
  openStep({
    title: t.propose,
    path: '/tasks',
    fields: [
      {
        name: 'community',
        label: t.community,
        kind: 'one',
        options: communities.value.filter(each => isOffered(each) && !each.street_office).map(option),
      },
      { name: 'item', label: t.item, kind: 'one', options: allowed.value.map(option) },
      { name: 'text', label: t.text, kind: 'text' },
      { name: 'due_on', label: t.dueOn, kind: 'date' },
      { name: 'funding_fen', label: t.amount, kind: 'yuan' },
      { name: 'funding_on', label: t.fundingOn, kind: 'date', value: localDay(30) },
    ],
  })
const reportDone = (task: OwnTask) =>
  openStep({
    title: t.reportDone,
    path: url('/tasks/{task_id}/completion', task),
    fields: [{ name: 'text', label: t.howDone, kind: 'text', isOptional: true }],
  })
const reopen = (task: OwnTask) =>
  openStep({
    title: t.notDone,
    path: url('/tasks/{task_id}/reopening', task),
    fields: [{ name: 'reason', label: t.reason, kind: 'text' }],
  })
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <div><h2>{{ t.parts.tasks }}</h2><p class="soft">{{ own ? t.proposeHow : t.tasksHow }}</p></div>
      <button v-if="allowed.length" type="button" class="button main" @click="propose">{{ t.propose }}</button>
    </header>
    <Listing :reading="reading" :empty="!reading.answer.value?.items.length" :nothing="t.noTasks">
      <ul class="stack">
        <li v-for="each in reading.answer.value?.items" :key="each.task_id" class="card">
          <div class="wrap apart">
            <p class="text">
              {{ each.text }}
              <span v-if="each.done_at" class="tag">{{ t.taskDone }}</span>
              <span v-else-if="each.paused" class="tag bad">{{ t.late }} · {{ t.paused }}</span>
              <span v-else-if="each.due_on < localDay()" class="tag bad">{{ t.taskOverdue }}</span>
            </p>
            <button v-if="each.done_at" type="button" class="button plain" @click="reopen(each)">{{ t.notDone }}</button>
            <button v-else-if="hasRole('committee')" type="button" class="button" @click="reportDone(each)">{{ t.reportDone }}</button>
          </div>
          <p class="soft">{{ nameOfCode(own ? each.community : each.department) }} · {{ t.dueOn }} {{ formatFullDate(each.due_on) }} · {{ t.amount }} {{ formatYuan(each.funding_fen) }}</p>
          <p v-for="(report, index) in each.reports" :key="index" class="report">
            <span class="soft">{{ formatDateTime(report.at) }} · {{ nameOfCode(report.role === 'department' ? each.department : each.community) }} · {{ report.done ? t.reportDone : t.notDone }}</span>
            {{ report.text }}
          </p>
        </li>
      </ul>
    </Listing>
  </div>
</template>

<style scoped>
.text {
  flex: 1 1 20rem;
}
.text,
.report {
  overflow-wrap: anywhere;
}
.report {
  display: grid;
  margin-top: var(--gap-2);
  white-space: pre-line;
}
</style>
