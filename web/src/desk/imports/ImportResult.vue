<script setup lang="ts">
import { computed, ref } from 'vue'
import { href, url } from '../../api/routes'
import type { ImportView } from '../../api/types'
import ChoiceField from '../../forms/ChoiceField.vue'
import { canDownload } from '../../lib/capabilities'
import { inChinese } from '../../words/words'
import { t as frameWords } from '../frame/words'
import RowQuestions from './flow/RowQuestions.vue'
import { t as flowWords } from './flow/words'
import type { ImportAnswers } from './job'
import NewPlaces from './NewPlaces.vue'
import { groupRowsByError, missingColumns, rowErrors } from './preview'
import Doubts from './roster/Doubts.vue'
import PreviewRows from './roster/PreviewRows.vue'
import { t as rosterWords } from './roster/words'
import { t } from './words'

/** The result of an import or dry run: counts, errors by row, and the next actions. */
const props = defineProps<{
  job: ImportView
  hasFile: boolean
  /** The rows that had been confirmed when the file was checked. */
  presentRows: number[]
  estates?: Record<string, string> | undefined
  answers?: Record<string, string> | undefined
  busy: boolean
  /** The real import was sent but has had no response, so `job` is still the dry run. */
  isUnanswered: boolean
}>()
const emit = defineEmits<{ confirm: []; answer: [answers: ImportAnswers]; remap: [columns: Record<string, string>] }>()

const tickedRows = ref([...props.presentRows])
const chosenEstates = ref<Record<string, string>>({ ...props.estates })
const chosenAnswers = ref<Record<string, string>>({ ...props.answers })
const canAnswer = computed(() => props.job.dry_run && props.hasFile)
/** A doubt about a whole column must be settled; single cells are left out if nobody answers. */
const hasOpenColumns = computed(
  () =>
    (!!props.job.misplaced?.length && props.answers?.misplaced_column !== 'yes') ||
    !!props.job.doubts?.some(({ code, unanswered }) => code === 'phones_slipped' && unanswered),
)
/** Each doubtful name with the one that it resembles. Corrected names stay, so that the answer can be changed. */
const similarEstates = computed(() => {
  const similar = new Map(Object.entries(props.estates ?? {}).filter(([written, meant]) => written !== meant))
  for (const { estate, resembles } of props.job.new_places?.items ?? []) {
    if (estate && resembles) similar.set(estate, resembles)
  }
  return similar
})
const hasOpenEstates = computed(() => [...similarEstates.value.keys()].some(each => !chosenEstates.value[each]))
const hasNewAnswers = computed(
  () =>
    Object.entries(chosenEstates.value).some(([written, meant]) => props.estates?.[written] !== meant) ||
    JSON.stringify(chosenAnswers.value) !== JSON.stringify(props.answers ?? {}) ||
    tickedRows.value.length !== props.presentRows.length ||
    tickedRows.value.some(row => !props.presentRows.includes(row)),
)
const questions = computed(() =>
  (props.job.mentions ?? []).map(({ row, name, words }) => ({ row, label: t.mention(row, name, words) })),
)
const isAsked = (code: string) => canAnswer.value && props.job.doubts?.some(each => each.code === code)
const rowsByWarning = computed(() => groupRowsByError((props.job.warnings ?? []).filter(({ code }) => !isAsked(code))))

const heading = computed(() => {
  const { state, dry_run: isDryRun, faulty } = props.job
  if (state === 'failed') return t.failed
  if (props.isUnanswered) return props.busy ? t.sending : t.unanswered
  if (isDryRun) return t.checked(faulty)
  return state === 'refused' ? t.refused(faulty) : t.imported(faulty)
})
const visibleCounters = computed(() =>
  (['rows', 'new', 'corrected', 'known', 'completed', 'vacant', 'faulty'] as const).filter(
    each => each === 'rows' || props.job[each],
  ),
)
const missingColumnNames = computed(() => missingColumns(props.job))
const rowsByError = computed(() => groupRowsByError(rowErrors(props.job)))
const hasChanges = computed(() =>
  (['new', 'corrected', 'completed', 'vacant', 'new_places'] as const).some(each => props.job[each]),
)
const canImport = computed(() => props.job.dry_run && props.job.state === 'done' && hasChanges.value)
const MAX_ROWS_PER_ERROR = 5
const MAX_LISTED_ROWS = 50
/** Count the rows that a summary by message does not name. */
const countUnnamed = (rowsByText: Map<string, number[]>, total = 0): number =>
  total - new Set([...rowsByText.values()].flatMap(rows => rows.slice(0, MAX_ROWS_PER_ERROR))).size
const moreErrors = computed(() => countUnnamed(rowsByError.value, props.job.faulty))
const moreWarnings = computed(() => countUnnamed(rowsByWarning.value, props.job.warned))
const formatRows = (rows: readonly number[]): string =>
  rows.slice(0, MAX_LISTED_ROWS).join(inChinese() ? '、' : ', ') +
  (rows.length > MAX_LISTED_ROWS ? t.andMore(rows.length - MAX_LISTED_ROWS) : '')
/** Name the first rows that have a message, each with its person and cell. */
function quoteRows(text: string, rows: number[]): string[] {
  const { faults, warnings = [], quotes = [] } = props.job
  const column = [...faults, ...warnings].find(each => each.text === text)?.column
  const labels = rows.slice(0, MAX_ROWS_PER_ERROR).map(row => {
    const quote = quotes.find(each => each.row === row && each.column === column)
    return t.mention(row, quote?.name ?? '', quote?.words ?? '')
  })
  return rows.length > labels.length ? [...labels, '…'] : labels
}
const skippedRowsText = computed(() => formatRows(props.job.passed_over))
</script>

<template>
  <section class="result">
    <div role="status">
      <h3 class="heading">{{ heading }}</h3>
      <p v-if="isUnanswered">{{ busy ? t.stay : t.unansweredHow }}</p>
      <p v-else-if="job.dry_run && job.state === 'done'">
        {{ hasChanges ? t.nothingSaved : t.nothingNew }} {{ canImport && !hasFile ? t.chooseAgain : '' }}
      </p>
      <p v-for="each in missingColumnNames" :key="each" class="fault">{{ t.missing[each] }}</p>
      <p v-if="canImport && hasFile && hasOpenEstates" class="fault">{{ t.mayBeMisspelt }}</p>
      <p v-if="canAnswer && hasOpenColumns" class="fault">{{ rosterWords.answerFirst }}</p>
    </div>
    <p v-if="job.state === 'failed'">{{ t.failedHow }}</p>
    <dl v-else class="counts">
      <div v-for="each in visibleCounters" :key="each">
        <dt class="soft">{{ t.counts[each] }}</dt>
        <dd>{{ job[each] }}</dd>
      </div>
    </dl>
    <Doubts
      v-if="canAnswer"
      v-model="chosenAnswers"
      :doubts="job.doubts ?? []"
      :misplaced="job.misplaced ?? []"
      :disabled="busy"
      @remap="emit('remap', $event)"
    />
    <p v-if="job.other_phones?.length">
      {{ t.otherPhones(job.other_phones.length, formatRows(job.other_phones)) }}
    </p>
    <div v-if="job.warned">
      <p>
        <strong>{{ t.warned(job.warned) }}</strong>
      </p>
      <template v-for="[text, rows] in rowsByWarning" :key="text">
        <p>{{ text }}</p>
        <p v-for="each in quoteRows(text, rows)" :key="each" class="soft">{{ each }}</p>
      </template>
      <p v-if="rowsByWarning.size && moreWarnings > 0">{{ t.more(moreWarnings) }}</p>
      <p v-if="canDownload">
        <a :href="href(url('/people/import-jobs/{import_id}/file', job))" download>{{ t.downloadWarned }}</a>
      </p>
    </div>
    <RowQuestions
      v-if="job.dry_run && hasFile"
      v-model="tickedRows"
      :title="t.questions"
      :hint="t.questionsHow"
      :questions="questions"
      :disabled="busy"
    />
    <template v-if="job.dry_run && hasFile">
      <ChoiceField
        v-for="[written, similar] in similarEstates"
        :key="written"
        :model-value="chosenEstates[written] ?? ''"
        :label="t.isSameEstate(written, similar)"
        :options="{ [similar]: t.useEstate(similar), [written]: t.newEstate }"
        @update:model-value="chosenEstates[written] = $event"
      />
    </template>
    <PreviewRows
      v-if="job.preview?.items.length"
      :key="job.import_id"
      :import-id="job.import_id"
      :first="job.preview"
      :is-roster="job.kind === 'persons'"
      :is-dry-run="job.dry_run"
    />
    <NewPlaces v-if="job.new_places" :places="job.new_places" :is-saved="!job.dry_run" />
    <div class="actions">
      <button
        v-if="hasNewAnswers"
        type="button"
        class="button main"
        :disabled="busy"
        @click="
          emit('answer', { presentRows: tickedRows, estates: { ...chosenEstates }, answers: { ...chosenAnswers } })
        "
      >
        {{ flowWords.checkAgain }}
      </button>
      <button
        v-else-if="canImport && hasFile && !hasOpenEstates && !hasOpenColumns"
        type="button"
        class="button main"
        :disabled="busy"
        @click="emit('confirm')"
      >
        {{ job.faulty ? t.takeRight(job.rows - job.faulty) : t.take }}
      </button>
    </div>

    <template v-if="rowsByError.size">
      <div class="save">
        <a v-if="canDownload" class="button" :href="href(url('/people/import-jobs/{import_id}/file', job))" download>
          {{ t.download }}
        </a>
        <p class="soft">{{ canDownload ? t.downloadHow : frameWords.openInBrowser }}</p>
      </div>
      <table class="table">
        <caption>{{ t.faults }}</caption>
        <thead>
          <tr>
            <th scope="col">{{ t.row }}</th>
            <th scope="col">{{ t.wrong }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="[text, rows] in rowsByError" :key="text">
            <td>
              <p v-for="each in quoteRows(text, rows)" :key="each">{{ each }}</p>
            </td>
            <td>{{ text }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="moreErrors > 0">{{ t.more(moreErrors) }}</p>
    </template>
    <p v-if="skippedRowsText" class="soft">{{ t.passedOver(skippedRowsText) }}</p>
  </section>
</template>

<style scoped>
.result {
  display: grid;
  align-content: start;
  gap: var(--gap-4);
  min-width: 0;
}
td,
dt,
dd {
  overflow-wrap: anywhere;
}
.counts {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-3) var(--gap-6);
}
.counts dd {
  font-size: var(--size-l);
  font-variant-numeric: tabular-nums;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.result .heading {
  font-size: var(--size-l);
}
caption {
  padding-bottom: var(--gap-2);
  font-size: var(--size-m);
  font-weight: 650;
  text-align: left;
}
.save {
  display: grid;
  gap: var(--gap-2);
  justify-items: start;
}
th:first-child {
  width: 40%;
}
</style>
