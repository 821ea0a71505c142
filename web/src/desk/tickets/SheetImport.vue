<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { isFinal } from '../../api/call'
import type { SheetFault } from '../../api/types'
import { t } from '../../case/tickets/words'
import { offeredPlaces, placeOf } from '../../place/place'
import PickField from '../../steps/PickField.vue'
import { formatFullDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { placedOtherwise, placedWith } from './placing'
import { downloadResults, useSheet, type Kind } from './sheet'
import SheetDangers from './SheetDangers.vue'

/** A spreadsheet of another system: choose it, see how it is read, import it. For tickets, the same file gets the results. */
const props = defineProps<{ kind: Kind }>()
const emit = defineEmits<{ imported: [] }>()
const MOST_SHOWN = 200
const { file, report, isImported, chosen, begun, open, choose, importAll } = useSheet(props.kind)
const working = useAction()

const places = computed(() =>
  offeredPlaces().map(each => ({ key: each.code, name: nameOf(each), hint: nameOf(placeOf(each.parent)) })),
)
const unplaced = computed(() => report.value?.faults?.filter(({ cause }) => cause === 'place') ?? [])
const faults = computed(() => report.value?.faults?.filter(({ cause }) => !['place', 'phone'].includes(cause)) ?? [])
/** A city may mask every phone, so these rows share one line. */
const badPhones = computed(() => report.value?.faults?.filter(({ cause }) => cause === 'phone').map(({ row }) => row))
const withoutGrid = computed(() => unplaced.value.filter(({ row }) => !chosen.grids[row]))
const placed = computed(() => unplaced.value.length - withoutGrid.value.length)
const ready = computed(() => {
  const { new: fresh = 0, known = 0, rescheduled = 0, updated = 0, waiting_dangers: dangers = [] } = report.value!
  // One known row may have changed in several ways.
  const changed = Math.min(known, rescheduled + updated + dangers.filter(each => each.known).length)
  return (isImported.value ? 0 : fresh + changed) + placed.value
})
const lacksPhones = computed(
  () => report.value?.columns.phone === '' && (unplaced.value.length > 0 || (!isImported.value && !!report.value.new)),
)
const counts = computed(() => {
  const { rows, new: fresh = 0, known = 0, faulty = 0, left } = report.value!
  if (isImported.value || left) return t.imported(rows, fresh, known, faulty)
  return t.checked(rows, fresh + placed.value, known, faulty - placed.value)
})

function setGrid(rows: { row: number }[], [code]: string[]) {
  const place = placeOf(code)
  for (const { row } of rows) chosen.grids[row] = (place?.tier === 'building' ? place.parent : code) ?? ''
}

/** The row whose grid was chosen last, and those with its address that it has left as they were. */
const lastPlaced = ref<SheetFault>()
const leftBehind = computed(() =>
  lastPlaced.value ? placedOtherwise(lastPlaced.value, unplaced.value, chosen.grids) : [],
)

function placeRow(one: SheetFault, codes: string[]) {
  setGrid(placedWith(one, unplaced.value, chosen.grids), codes)
  lastPlaced.value = one
}

function pick(event: Event) {
  const input = event.target as HTMLInputElement
  const picked = input.files?.[0]
  // Emptied, so that the same file can be chosen again once it is corrected.
  if (picked) void working.run(() => open(picked)).then(() => (input.value = ''))
}
const map = (field: string, event: Event) => working.run(() => choose(field, (event.target as HTMLSelectElement).value))
const take = () => working.run(() => importAll().finally(() => emit('imported')), failed)
function failed(error: unknown) {
  if (!isFinal(error) && !report.value?.left) working.error = t.unanswered
}
const results = () => working.run(() => downloadResults(file.value!, report.value!.columns))
</script>

<template>
  <section class="sheet">
    <p v-if="begun.fields.value.name && !file" class="fault" role="alert">{{ t.unfinished(begun.fields.value.name) }} <button type="button" class="button plain" @click="begun.clear()">{{ t.understood }}</button></p>
    <div class="field">
      <label class="picker">
        <span class="label">{{ t.file[kind] }}</span>
        <input id="sheet" class="unseen" type="file" accept=".xlsx,.xls,.et,.ods,.csv,.tsv,.txt" :disabled="working.busy" aria-describedby="sheet-how" @change="pick">
        <span class="button">{{ file ? t.chooseAgain : t.choose }}</span>
      </label>
      <p id="sheet-how" class="soft">{{ t.fileHow[kind] }}</p>
    </div>
    <template v-if="report">
      <h3>{{ file?.name }}</h3>
      <SheetDangers :report="report" :busy="working.busy" @take="take" />
      <p v-if="report.missing.length" class="fault" role="alert">{{ t.missing(report.missing.map(each => t.fields[each]!)) }}</p>
      <details :open="lacksPhones || (!isImported && !report.known)">
        <summary>{{ t.columns }}</summary>
        <div class="columns">
          <div v-for="(heading, field) in report.columns" :key="field" class="field">
            <label :for="`column-${field}`">{{ t.fields[field] }}</label>
            <select :id="`column-${field}`" class="input" :value="heading" :disabled="working.busy" @change="map(field, $event)">
              <option value="">{{ t.notRead }}</option>
              <option v-for="each in report.headings" :key="each" :value="each">{{ each }}</option>
            </select>
          </div>
        </div>
        <ul>
          <li v-for="each in report.samples" :key="each.number" class="soft">{{ [each.number, each.excerpt, each.address, each.at && t.dueBy(formatFullDateTime(each.at))].filter(Boolean).join(' · ') }}</li>
        </ul>
      </details>
      <template v-if="!report.missing.length">
        <p class="counts" role="status">{{ counts }} {{ report.left ? (working.busy ? t.left : t.stopped)(report.left) : '' }}</p>
        <p v-if="report.rescheduled" class="counts" role="status">{{ (isImported || report.left ? t.rescheduled : t.toReschedule)(report.rescheduled) }}</p>
        <p v-for="(right, wrong) in report.renumbered" :key="wrong" class="counts" role="status">{{ t.toRenumber(String(wrong), right) }}</p>
        <p v-if="report.updated" class="counts" role="status">{{ (isImported || report.left ? t.updated : t.toUpdate)(report.updated) }}</p>
        <section v-if="unplaced.length">
          <h3>{{ t.unplaced }}</h3>
          <p class="soft">{{ t.unplacedHow }}</p>
          <ul>
            <li v-for="each in unplaced.slice(0, MOST_SHOWN)" :key="each.row" class="placing">
              <label :for="`grid-${each.row}`">{{ t.row(each.row) }} {{ each.value }}</label>
              <PickField :id="`grid-${each.row}`" :model-value="chosen.grids[each.row] ? [chosen.grids[each.row]!] : []" :label="t.grid" :items="places" @update:model-value="placeRow(each, $event)" />
              <button v-if="each === lastPlaced && chosen.grids[each.row] && leftBehind.length" type="button" class="button plain alike" @click="setGrid(leftBehind, [chosen.grids[each.row]!])">{{ t.alike(leftBehind.length) }}</button>
            </li>
            <li v-if="withoutGrid.length > 1" class="placing">
              <label for="grid-rest">{{ t.rest(withoutGrid.length) }}</label>
              <PickField id="grid-rest" :model-value="[]" :label="t.grid" :items="places" @update:model-value="setGrid(withoutGrid, $event)" />
            </li>
          </ul>
        </section>
        <section v-if="report.reworded?.length">
          <h3>{{ t.reworded }}</h3>
          <p class="soft">{{ t.rewordedHow }}</p>
          <ul>
            <li v-for="each in report.reworded" :key="each.row">{{ t.row(each.row) }} {{ each.text }} <a :href="`/cases/${each.case_id}`" target="_blank">{{ t.open }}</a></li>
          </ul>
        </section>
        <section v-if="faults.length">
          <h3>{{ t.faults }}</h3>
          <ul>
            <li v-for="each in faults.slice(0, MOST_SHOWN)" :key="`${each.row} ${each.cause}`">{{ t.row(each.row) }} {{ t.causes[each.cause]!(each.value ?? '') }}</li>
          </ul>
          <p v-if="faults.length > MOST_SHOWN" class="soft">{{ t.moreFaults }}</p>
        </section>
        <p v-if="badPhones?.length"><strong>{{ t.badPhones(badPhones) }}</strong> {{ isImported || report.left ? t.phonesDropped : t.correctPhones }}</p>
        <p v-if="lacksPhones" class="fault" role="alert">{{ t.noPhones }}</p>
        <div class="wrap">
          <button v-if="ready || report.left" type="button" class="button main" :disabled="working.busy" @click="take">{{ report.left ? t.resume : t.take(ready) }}</button>
          <button v-if="kind === 'tickets' && (isImported || report.known)" type="button" class="button" :disabled="working.busy" @click="results">{{ t.results }}</button>
        </div>
      </template>
    </template>
    <p v-if="working.busy" class="soft" role="status">{{ t.working }}</p>
    <ErrorMessage :error="working.error" />
  </section>
</template>

<style scoped>
.sheet {
  display: grid;
  gap: var(--gap-4);
  grid-column: 1 / -1;
  grid-template-columns: minmax(0, 1fr);
  overflow-wrap: anywhere;
}
.picker {
  position: relative;
  display: grid;
  gap: var(--gap-2);
  justify-items: start;
}
summary {
  padding: var(--gap-2) 0;
  cursor: pointer;
}
.columns {
  display: grid;
  gap: var(--gap-3);
  margin-bottom: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(10rem, 1fr));
}
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
.placing {
  display: grid;
  align-items: center;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr) auto;
}
.alike {
  grid-column: 1 / -1;
  justify-self: end;
}
.counts {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>
