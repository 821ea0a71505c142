<script setup lang="ts">
import type { AgendaItem, MeetingView } from '../../api/types'
import { categoryLabel, nameOfCode } from '../../district/names'
import { placeLabel } from '../../district/placeLabel'
import PrintOut from '../../print/PrintOut.vue'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import { describeOwner, describeResolution } from './state'
import { t } from './words'

/** 会议纪要. Paper is passed around, so it has no reporter's words, and of a private case only the number. */
defineProps<{ meeting: MeetingView }>()

function decisionOn({ outcome, lead, due_on, text, is_private }: AgendaItem): string {
  if (!outcome) return t.minutes.undecided
  if (is_private !== false) return t.minutes.onFile
  return [lead ? t.adopted(nameOfCode(lead), formatFullDate(due_on!)) : t.declined, text].filter(Boolean).join('\n')
}
</script>

<template>
  <PrintOut :label="t.minutes.print" numbered>
    <section>
      <h1>
        {{ meeting.title }}
        <br />
        {{ meeting.closed_at ? t.minutes.title : t.minutes.draft }}
      </h1>
      <p v-if="hasRole('committee')">{{ t.minutes.extract }}</p>
      <p>{{ [t.held(formatFullDate(meeting.held_on)), meeting.venue].filter(Boolean).join(' · ') }}</p>
      <template v-if="meeting.members != null">
        <p>
          {{
            [
              t.present(meeting.present!, meeting.members),
              ...[...(meeting.departments ?? []), ...(meeting.communities ?? [])].map(nameOfCode),
            ].join(' · ')
          }}
        </p>
        <p v-if="!meeting.quorum">{{ t.noQuorum }}</p>
      </template>
      <table v-if="meeting.items.length || meeting.certified?.length || meeting.tasks?.length">
        <thead>
          <tr>
            <th>{{ t.minutes.matter }}</th>
            <th>{{ t.minutes.decision }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="item in meeting.items" :key="item.item_id">
            <td>
              <p>{{ item.number }}</p>
              <p v-if="item.is_private === false">
                {{ nameOfCode(item.community) }} · {{ categoryLabel(item, item.escalated_at) }}
              </p>
            </td>
            <td>{{ decisionOn(item) }}</td>
          </tr>
          <tr v-for="each in meeting.certified" :key="each.resolution_id">
            <td>{{ placeLabel(each.grid) }} · {{ categoryLabel(each, each.recorded_at) }}</td>
            <td>
              <p>{{ each.text }}</p>
              <p>{{ describeOwner(each) }}</p>
            </td>
          </tr>
          <tr v-for="(task, index) in meeting.tasks" :key="index">
            <td>{{ nameOfCode(task.department) }} → {{ nameOfCode(task.community) }} · {{ task.text }}</td>
            <td>{{ describeResolution(task) }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="meeting.deferred && !hasRole('committee')">{{ t.deferred(meeting.deferred) }}</p>
      <footer>
        <span v-for="signer in t.minutes.signers" :key="signer">{{ signer }}</span>
      </footer>
    </section>
  </PrintOut>
</template>

<style scoped>
th:first-child {
  width: 35%;
}
td {
  white-space: pre-line;
}
footer {
  display: grid;
  margin-top: 16mm;
  grid-template-columns: 1fr 1fr;
  break-before: avoid;
}
</style>
