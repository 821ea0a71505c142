<script setup lang="ts">
import { nextTick, watch } from 'vue'
import type { TriageItem, TriagePage } from '../../api/types'
import { refusals } from '../../case/centre/triageDecisions'
import { t as ofConfidential } from '../../case/confidential/words'
import { caseTitle } from '../../district/title'
import { isPast } from '../../time/clock'
import { formatRelative } from '../../time/format'
import { named } from '../../words/words'
import { t } from './words'

/** What waits to be decided: danger first, then in the order in which it is due. */
const props = defineProps<{
  items: TriageItem[]
  names: TriagePage['names']
  current: string
  selected: ReadonlySet<string>
  /** Only the list may scroll: above it stands something that has to be read. */
  holdsPage: boolean
}>()
const emit = defineEmits<{ choose: [caseId: string]; select: [caseId: string, asRange: boolean] }>()

const placeOf = ({ address, grid }: TriageItem): string => address || named(props.names, grid)
const dueOf = (item: TriageItem): string => {
  if (!item.due_at) return ''
  return (isPast(item.due_at) ? t.late : t.dueIn)(formatRelative(Date.parse(item.due_at)))
}

function showCurrent() {
  const top = scrollY
  document.querySelector('.queue [aria-current=true]')?.scrollIntoView({ block: 'nearest' })
  if (props.holdsPage) scrollTo({ top })
}
watch(
  () => props.current,
  () => nextTick(showCurrent),
)
</script>

<template>
  <ol class="queue">
    <li v-for="each in items" :key="each.case_id" :data-waiting="each.case_id" :class="{ selected: selected.has(each.case_id) }">
      <input type="checkbox" tabindex="-1" :checked="selected.has(each.case_id)" :aria-label="`${t.select} ${each.number}`" @click="emit('select', each.case_id, $event.shiftKey)">
      <button type="button" tabindex="-1" :aria-current="each.case_id === current" @click="emit('choose', each.case_id)">
        <span class="text">{{ caseTitle(each.excerpt, each.category) }}</span>
        <span class="soft place"><strong v-if="each.city_urgency">{{ t.cityUrgency(each.city_urgency) }} · </strong>{{ placeOf(each) }}</span>
        <span v-if="each.danger" class="mark danger">{{ t.danger }}<template v-if="refusals.has(each.case_id)"> · {{ t.returned }}</template></span>
        <span v-else-if="refusals.has(each.case_id)" class="mark late">{{ t.returned }}</span>
        <span v-else-if="each.confidential && !each.held_by && !isPast(each.due_at)" class="mark held">{{ ofConfidential.confidential }}</span>
        <span v-else-if="each.held_by" class="mark held">{{ t.heldBy(each.held_by) }}</span>
        <span v-else class="mark" :class="{ late: isPast(each.due_at) }">{{ dueOf(each) }}</span>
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
  gap: 0 var(--gap-3);
  width: 100%;
  min-height: 4rem;
  padding: var(--gap-2) var(--gap-4) var(--gap-2) 2.5rem;
  border: 0;
  border-left: 3px solid transparent;
  background: none;
  text-align: left;
  cursor: pointer;
  align-content: center;
  grid-template-columns: minmax(0, 1fr) auto;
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
  accent-color: var(--river);
}
.text,
.place {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.text {
  font-weight: 550;
  grid-column: 1 / -1;
}
.mark {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
}
.late {
  color: var(--seal);
}
.danger {
  padding: 0 0.375rem;
  border-radius: 4px;
  background: var(--seal);
  color: var(--paper);
  font-weight: 650;
}
.held {
  color: var(--lantern);
}
</style>
