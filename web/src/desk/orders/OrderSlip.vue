<script setup lang="ts">
import { computed } from 'vue'
import type { DepartmentOrder } from '../../api/types'
import type { TimelineLine } from '../../case/timeline'
import { Letterhead } from '../../district/lazyLetterhead'
import { categoryLabel, nameOfCode } from '../../district/names'
import { laterCycleName } from '../../district/procedures/words'
import { now } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { usePageClass } from '../../ui/pageClass'
import QrCode from '../../ui/QrCode.vue'
import { t as queueWords } from '../queue/words'
import { additionNotes, truncate, reworkNotes } from './slipNotes'
import { t } from './words'

/** 派遣单: an order on one printed sheet, for crews without a phone and for the paper file. Hidden on screen. */
const props = defineProps<{ order: DepartmentOrder; place: string; lines: TimelineLine[] }>()

const categoryName = computed(() => {
  const { order } = props
  return categoryLabel(order.case?.category === order.category ? order.case : order, order.offered_at)
})

/** How many characters fit on the sheet, including the notes. */
const MAX_TEXT_LENGTH = 700
const MAX_NOTE_LENGTH = 150
const joinNotes = (notes: { text: string }[]): string =>
  truncate(notes.map(each => each.text).join(' / '), MAX_NOTE_LENGTH)
const additions = computed(() => joinNotes(additionNotes(props.lines)))
const reworkReason = computed(() => joinNotes(reworkNotes(props.lines)))
/** The report's text, cut to the room that the notes leave. Each of their characters counts double. */
const reportText = computed(() =>
  truncate(
    props.order.case?.text || categoryName.value,
    MAX_TEXT_LENGTH - 2 * (additions.value + reworkReason.value).length,
  ),
)
const timeCell = computed(() => {
  const { completed_at: completed, due_at: due, state } = props.order
  if (completed) return { label: t.completedAt, text: formatDateTime(completed) }
  if (due) return { label: t.limit, text: formatDateTime(due) }
  return { label: t.limit, text: state === 'suspended' ? queueWords.stopped : '' }
})
/** The sheet has notes that only staff read, so it is not handed to the reporter to sign. */
const SIGNATORIES = ['handler', 'head'] as const

usePageClass('has-slip')
</script>

<template>
  <Teleport to="body">
    <section class="paper">
      <header>
        <div>
          <Letterhead />
          <p>{{ t.district }}</p>
          <h1>{{ t.slip }}</h1>
          <p class="number">{{ order.number }}</p>
        </div>
        <figure>
          <QrCode :to="`/orders/${order.order_id}`" />
          <figcaption>{{ t.scan }}</figcaption>
        </figure>
      </header>
      <table>
        <tbody>
          <tr>
            <th>{{ t.responsible }}</th>
            <td>{{ nameOfCode(order.department) }} {{ order.crew }}</td>
            <th>{{ timeCell.label }}</th>
            <td>
              <strong>{{ timeCell.text }}</strong>
            </td>
          </tr>
          <tr>
            <th>{{ queueWords.category }}</th>
            <td>{{ categoryName }}</td>
            <th>{{ t.reportedAt }}</th>
            <td>{{ order.case ? formatDateTime(order.case.reported_at) : '' }}</td>
          </tr>
          <tr v-if="order.co_handlers.length">
            <th>{{ t.coHandlers }}</th>
            <td colspan="3">{{ order.co_handlers.map(nameOfCode).join(' ') }}</td>
          </tr>
          <tr>
            <th>{{ t.where }}</th>
            <td colspan="3">
              <strong>{{ place }}</strong>
              <template v-if="order.case?.withheld_parts?.place">{{ t.placeWithheld }}</template>
            </td>
          </tr>
          <tr class="matter">
            <th>{{ t.matter }}</th>
            <td colspan="3">{{ reportText }}</td>
          </tr>
          <tr v-if="additions">
            <th>{{ t.added }}</th>
            <td colspan="3">{{ additions }}</td>
          </tr>
          <tr v-if="order.cycle > 1">
            <th>{{ laterCycleName(order) }}</th>
            <td colspan="3">
              <strong>{{ reworkReason }}</strong>
            </td>
          </tr>
          <tr class="room">
            <th>{{ t.done }}</th>
            <td colspan="3">{{ truncate(order.result_text ?? '', MAX_NOTE_LENGTH) }}</td>
          </tr>
        </tbody>
      </table>
      <div class="signed">
        <p v-for="each in SIGNATORIES" :key="each">
          <span>{{ t[each] }}</span>
          <span class="day">{{ t.day }}</span>
        </p>
      </div>
      <p class="end">{{ t.printedAt(formatDateTime(now())) }}</p>
    </section>
  </Teleport>
</template>

<style scoped>
.paper {
  display: none;
}
@media print {
  .paper {
    display: flex;
    flex-direction: column;
    height: 264mm;
    background: #fff;
    color: #000;
    font-size: 11pt;
    line-height: 1.5;
  }
  header {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    margin-bottom: 6mm;
  }
  h1 {
    margin: 1mm 0;
    font-size: 22pt;
  }
  .number {
    font-size: 13pt;
    font-variant-numeric: tabular-nums;
  }
  figure {
    display: grid;
    gap: 1.5mm;
    width: 34mm;
    margin: 0;
    justify-items: center;
  }
  figcaption {
    font-size: 8pt;
    text-align: center;
  }
  svg {
    width: 26mm;
    height: 26mm;
    shape-rendering: crispedges;
  }
  table {
    flex: 1;
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 2.5mm 3mm;
    border: 0.3mm solid #000;
    text-align: left;
    vertical-align: top;
  }
  th {
    width: 27mm;
    font-weight: 600;
  }
  tr {
    height: 1mm;
  }
  .matter {
    height: 45mm;
  }
  .matter td {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .room {
    height: auto;
  }
  .signed {
    display: grid;
    border: 0.3mm solid #000;
    border-top: 0;
    grid-template-columns: repeat(2, 1fr);
  }
  .signed p {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    height: 26mm;
    padding: 2.5mm 3mm;
  }
  .signed p + p {
    border-left: 0.3mm solid #000;
  }
  .day {
    text-align: right;
  }
  .end {
    margin-top: 2mm;
    font-size: 8pt;
  }
}
</style>

<style>
@media print {
  @page {
    size: A4;
    margin: 15mm;
  }
  .has-slip:not(.has-print-out) body > :not(.paper) {
    display: none;
  }
}
</style>
