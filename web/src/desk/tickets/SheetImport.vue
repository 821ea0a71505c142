<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import type { SheetFault } from '../../api/types'
import { t } from '../../case/tickets/words'
import { canDownload } from '../../lib/capabilities'
import { formatDateTime } from '../../time/format'
import FaultyRows from '../imports/flow/FaultyRows.vue'
import ImportFlow from '../imports/flow/ImportFlow.vue'
import { downloadResults, useSheetImport, type ImportKind } from './importer'
import SheetDangers from './SheetDangers.vue'
import SheetReturns from './SheetReturns.vue'
import SheetSamples from './SheetSamples.vue'
import { t as deskWords } from './words'

/** Previews and imports a spreadsheet from another system. Ticket files can be exported again with results. */
const props = defineProps<{ kind: ImportKind }>()
const emit = defineEmits<{ imported: [] }>()
defineSlots<{ beforeDownload?(): unknown }>()
const { source, report, isImported, unfinished, check, importAll } = useSheetImport(props.kind)
const importing = useAction()

const rowErrors = computed(() => report.value?.faults?.filter(({ cause }) => cause !== 'phone') ?? [])
/** The numbers of rows with an invalid phone. They are shown on one line, since a city may mask every phone. */
const invalidPhoneRows = computed(() =>
  report.value?.faults?.filter(({ cause }) => cause === 'phone').map(({ row }) => row),
)
const DATE_FIELDS = ['due', 'reported', 'closed']
/** The warnings of rows with a danger are shown beside that danger instead. */
const rowWarnings = computed(() => {
  const { warnings = [], dangers = [], waiting_dangers: waiting = [] } = report.value!
  const dangerRows = new Set([...dangers, ...waiting].map(({ row }) => row))
  return warnings.filter(
    ({ row, cause }) => !dangerRows.has(row) && [...DATE_FIELDS, 'no_heading', 'struck'].includes(cause),
  )
})
const errorText = ({ row, cause, value = '' }: SheetFault): string => `${t.row(row)} ${t.causes[cause]!(value)}`
function warningText({ row, cause, value = '' }: SheetFault): string {
  const isUnclearDate = props.kind === 'history' && DATE_FIELDS.includes(cause)
  return `${t.row(row)} ${isUnclearDate ? t.unclearDay(t.fields[cause]!, value) : t.warnings[cause]!(value)}`
}
const changedCount = computed(() => {
  const { known = 0, rescheduled = 0, updated = 0, waiting_dangers: dangers = [] } = report.value!
  // One known row may have changed in several ways.
  const returned = report.value!.returned?.filter(each => each.case_id).length ?? 0
  return Math.min(known, rescheduled + updated + returned + dangers.filter(each => each.known).length)
})
/** The known rows that the last import has changed, as its preview counted them. */
const changedByImport = ref(0)
const importableCount = computed(() => (isImported.value ? 0 : (report.value!.new ?? 0) + changedCount.value))
const offersResults = computed(
  () => canDownload && props.kind === 'tickets' && (isImported.value || !!report.value?.known),
)
const hasRowsToCreate = () => !isImported.value && !!report.value?.new
const lacksPhones = computed(() => report.value?.columns.phone === '' && hasRowsToCreate())
const summary = computed(() => {
  const { rows, new: newCount = 0, known = 0, faulty = 0, left } = report.value!
  const changed = isImported.value ? Math.min(known, changedByImport.value) : 0
  if (isImported.value || left) return t.imported(rows, newCount + changed, known - changed, faulty)
  const counts = t.checked(rows, importableCount.value, known - changedCount.value, faulty)
  return changedCount.value ? `${counts} ${deskWords.updates(changedCount.value)}` : counts
})

function startImport() {
  if (!report.value?.left) changedByImport.value = isImported.value ? 0 : changedCount.value
  return importing.run(() => importAll().finally(() => emit('imported')), onImportError)
}
function onImportError(error: unknown) {
  const isPartlyImported = !!report.value?.left
  const hasOwnMessage = isFinalRefusal(error) || isPartlyImported
  if (!hasOwnMessage) importing.error = t.unanswered
}
const exportResults = () => importing.run(() => downloadResults(source.value!))
</script>

<template>
  <ImportFlow
    :label="t.file[kind]"
    :hint="t.fileHow[kind]"
    :field-names="t.fields"
    :source="source"
    :match="report?.match"
    :busy="importing.busy"
    :error="importing.error"
    @check="next => importing.run(() => check(next))"
  >
    <template #urgent>
      <p v-if="unfinished.values.name && !source" class="fault" role="alert">
        {{ t.unfinished(unfinished.values.name) }}
        <button type="button" class="button plain" @click="unfinished.reset()">{{ t.understood }}</button>
      </p>
      <SheetDangers v-if="report" :report="report" :busy="importing.busy" @import="startImport" />
    </template>
    <template v-if="report">
      <SheetSamples v-if="!isImported && report.samples?.length" :report="report" :kind="kind" />
      <p class="counts" role="status">
        {{ summary }} {{ report.left ? (importing.busy ? t.left : t.stopped)(report.left) : '' }}
      </p>
      <p v-if="report.rescheduled" class="counts" role="status">
        {{ (isImported || report.left ? t.rescheduled : t.toReschedule)(report.rescheduled) }}
      </p>
      <ul v-if="report.deadline_changes?.length">
        <li v-for="each in report.deadline_changes" :key="each.row">
          {{ t.row(each.row) }} {{ each.ticket }} ·
          {{
            deskWords.deadlineChange(
              each.was_due_at ? formatDateTime(each.was_due_at) : '',
              formatDateTime(each.due_at),
            )
          }}
        </li>
      </ul>
      <p v-for="(right, wrong) in report.renumbered" :key="wrong" class="counts" role="status">
        {{ t.toRenumber(String(wrong), right) }}
      </p>
      <p v-if="report.updated" class="counts" role="status">
        {{ (isImported || report.left ? t.updated : t.toUpdate)(report.updated) }}
      </p>
      <SheetReturns :report="report" :is-done="isImported || !!report.left" />
      <section v-if="report.reworded?.length">
        <h3>{{ t.reworded }}</h3>
        <p v-if="report.reworded.some(each => each.is_added)" class="soft">{{ t.rewordedHow }}</p>
        <ul>
          <li v-for="change in report.reworded" :key="change.row">
            {{ t.row(change.row) }} {{ change.text }} {{ change.address }}
            <a :href="`/cases/${change.case_id}`" target="_blank">{{ t.open }}</a>
            <p v-if="!change.is_added" class="fault">{{ t.rewordedEnded }}</p>
          </li>
        </ul>
      </section>
      <FaultyRows :title="t.faults" :faults="rowErrors.map(errorText)" :unlisted="report.unlisted_faults" />
      <FaultyRows :title="t.untidy" :faults="rowWarnings.map(warningText)" :unlisted="report.unlisted_warnings" />
      <p v-if="invalidPhoneRows?.length">
        <strong>{{ t.badPhones(invalidPhoneRows) }}</strong>
        {{ isImported || report.left ? t.phonesDropped : t.correctPhones }}
      </p>
      <p v-if="lacksPhones" class="fault" role="alert">{{ t.noPhones }}</p>
      <slot v-if="offersResults" name="beforeDownload" />
      <div class="wrap">
        <button
          v-if="importableCount || report.left"
          type="button"
          class="button"
          :class="{ main: !report.waiting_dangers?.length }"
          :disabled="importing.busy"
          @click="startImport"
        >
          {{ report.left ? t.resume : t.take(importableCount) }}
        </button>
        <button v-if="offersResults" type="button" class="button" :disabled="importing.busy" @click="exportResults">
          {{ t.results }}
        </button>
      </div>
    </template>
  </ImportFlow>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
.counts {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>
