<script setup lang="ts">
import { nextTick, watch } from 'vue'
import { t as confidentialWords } from '../../case/confidential/words'
import { caseTitle } from '../../district/caseTitle'
import { isPast } from '../../time/clock'
import { formatRelative } from '../../time/format'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import { useKeys } from '../../ui/keys'
import { named } from '../../words/words'
import StatusLabel, { type Tone } from '../cases/StatusLabel.vue'
import { t as tableWords } from '../cases/words'
import { useTriage } from './state'
import { t } from './words'

const props = defineProps<{
  /** Scroll only the list, so that an alarm above it stays in view. */
  keepsPageScroll: boolean
}>()
const { queue, selection } = useTriage()

const TONES: Record<string, Tone> = { failed: 'error', unheard: 'error', question: 'neutral' }

function formatDeadline(dueAt: string): string {
  const relativeTime = formatRelative(Date.parse(dueAt))
  return isPast(dueAt) ? t.late(relativeTime) : t.dueIn(relativeTime)
}

async function scrollToCurrent() {
  await nextTick()
  const top = scrollY
  document.querySelector('.queue [aria-current=true]')?.scrollIntoView({ block: 'nearest' })
  if (props.keepsPageScroll) scrollTo({ top })
}
watch(() => queue.currentRow?.key, scrollToCurrent)
// Only a report's pane has the buttons that act on a selection.
watch(selection.ids, ([firstId]) => {
  if (firstId && !queue.currentReport) queue.open(firstId)
})

useKeys([
  { keys: ['j', 'arrowdown'], name: () => t.next, handler: () => queue.move(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, handler: () => queue.move(-1) },
  { keys: ['x'], name: () => t.select, handler: () => selection.toggle(queue.currentReport?.case_id) },
  {
    keys: ['v'],
    name: () => tableWords.selectRange,
    handler: () => selection.toggle(queue.currentReport?.case_id, true),
  },
  { keys: ['*'], name: () => t.selectAll, handler: selection.toggleAll },
  { keys: ['escape'], name: () => t.clear, handler: () => selection.ids.clear() },
])
</script>

<template>
  <ol class="queue">
    <li
      v-for="{ key, kinds, report, tasks: [task] } in queue.rows"
      :key="key"
      :data-waiting="report?.case_id"
      :data-task="task?.caseId"
      :class="{ selected: selection.ids.has(key) }"
    >
      <input
        v-if="report"
        type="checkbox"
        tabindex="-1"
        :checked="selection.ids.has(key)"
        :aria-label="`${t.select} ${report.number}`"
        @click="selection.toggle(key, $event.shiftKey)"
      />
      <button
        type="button"
        :tabindex="report ? -1 : 0"
        :aria-current="key === queue.currentRow?.key"
        @click="queue.open(key)"
      >
        <span class="text">{{ report ? caseTitle(report.excerpt, report) : task?.title }}</span>
        <span class="soft meta">
          <DangerLabel :certainty="certaintyIfDanger(report ?? task!)" />
          <template v-for="kind in kinds" :key="kind">
            <StatusLabel v-if="kind !== 'report'" :tone="TONES[kind] ?? 'waiting'">{{ t.kinds[kind] }}</StatusLabel>
          </template>
          <template v-if="report">
            <StatusLabel v-if="report.confidential" tone="active">{{ confidentialWords.confidential }}</StatusLabel>
            <span class="place">
              <strong v-if="report.city_urgency">{{ t.cityUrgency(report.city_urgency) }} ·</strong>
              {{ report.address || named(queue.names, report.grid) }}
            </span>
            <span v-if="report.held_by" class="held">{{ t.heldBy(report.held_by) }}</span>
            <span v-else-if="report.due_at && !report.danger" :class="{ fault: isPast(report.due_at) }">
              {{ formatDeadline(report.due_at) }}
            </span>
          </template>
          <span v-else class="place">{{ task?.detail }}</span>
        </span>
      </button>
    </li>
  </ol>
</template>

<style scoped>
li {
  position: relative;
  content-visibility: auto;
  contain-intrinsic-size: auto 4rem;
}
button {
  display: grid;
  width: 100%;
  min-height: 4rem;
  padding: var(--gap-2) var(--gap-4) var(--gap-2) 2.5rem;
  border: 0;
  border-left: 3px solid transparent;
  background: none;
  text-align: left;
  cursor: pointer;
  align-content: center;
  grid-template-columns: minmax(0, 1fr);
}
button:hover {
  background: var(--sunk);
}
[aria-current='true'] {
  border-left-color: var(--river);
  background: var(--paper);
}
.selected button {
  background: var(--river-pale);
}
input {
  position: absolute;
  top: 0.8rem;
  left: 0.9rem;
  width: 1rem;
  height: 1rem;
}
.text,
.place {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.text {
  font-weight: 550;
}
.meta {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-2);
}
.place {
  flex: 1 1 4rem;
}
.held {
  color: var(--lantern);
}
</style>
