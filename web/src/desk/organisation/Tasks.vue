<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OwnTask } from '../../api/types'
import { communities, nameOfCode } from '../../district/names'
import { account, isOffered, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate, formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { formatYuan } from './format'
import { useStepDialog } from './stepDialog'
import { t } from './words'

// 费随事转: tasks delegated by the user's department or to the user's community, with their funding.

const ownDepartment = account.value?.department ?? ''
const catalogue = useQuery(() => '/tasks/entry-list').data
const tasksQuery = useQuery(() => '/tasks/own', { isPrivate: true })
const delegableItems = computed(
  () => catalogue.value?.items.filter(({ departments }) => departments.includes(ownDepartment)) ?? [],
)
const toOption = (each: { code: string; name_zh: string; name_en: string }) => ({
  value: each.code,
  label: nameOf(each),
})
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
        options: communities.value.filter(each => isOffered(each) && !each.street_office).map(toOption),
      },
      { name: 'item', label: t.item, kind: 'one', options: delegableItems.value.map(toOption) },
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
      <div>
        <h2>{{ t.parts.tasks }}</h2>
        <p class="soft">{{ ownDepartment ? t.proposeHow : t.tasksHow }}</p>
      </div>
      <button v-if="delegableItems.length" type="button" class="button main" @click="propose">{{ t.propose }}</button>
    </header>
    <Listing :query="tasksQuery" :empty="!tasksQuery.data.value?.items.length" :empty-text="t.noTasks">
      <ul class="stack">
        <li v-for="task in tasksQuery.data.value?.items" :key="task.task_id" class="card">
          <div class="wrap apart">
            <p class="text">
              {{ task.text }}
              <span v-if="task.done_at" class="tag">{{ t.taskDone }}</span>
              <span v-else-if="task.paused" class="tag bad">{{ t.late }} · {{ t.paused }}</span>
              <span v-else-if="task.due_on < localDay()" class="tag bad">{{ t.taskOverdue }}</span>
            </p>
            <button v-if="task.done_at" type="button" class="button plain" @click="reopen(task)">
              {{ t.notDone }}
            </button>
            <button v-else-if="hasRole('committee')" type="button" class="button" @click="reportDone(task)">
              {{ t.reportDone }}
            </button>
          </div>
          <p class="soft">
            {{ nameOfCode(ownDepartment ? task.community : task.department) }} · {{ t.dueOn }}
            {{ formatFullDate(task.due_on) }} · {{ t.amount }} {{ formatYuan(task.funding_fen) }}
          </p>
          <p v-for="(report, index) in task.reports" :key="index" class="report">
            <span class="soft">
              {{ formatDateTime(report.at) }} ·
              {{ nameOfCode(report.role === 'department' ? task.department : task.community) }} ·
              {{ report.done ? t.reportDone : t.notDone }}
            </span>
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
