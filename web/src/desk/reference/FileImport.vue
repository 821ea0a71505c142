<script setup lang="ts">
import { computed, defineAsyncComponent, onUnmounted, ref, shallowRef } from 'vue'
import { api } from '../../api/client'
import { pollJob } from '../../api/poll'
import { href, url } from '../../api/routes'
import type { CategoryPreview, ReferenceJobView, ReferenceOutcome } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import FileButton from '../../forms/FileButton.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import { canDownload } from '../../lib/capabilities'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import UnitRows from '../departments/UnitRows.vue'
import ColumnChoice from '../imports/flow/ColumnChoice.vue'
import { buildUpload, isSettled, type ImportSource } from '../imports/flow/source'
import AddedPlaces from './AddedPlaces.vue'
import ChangeList from './ChangeList.vue'
import { changeImpact } from './data'
import EffectiveDateField from './EffectiveDateField.vue'
import { isMapFile } from './mapFile'
import { noChoices, type Choices } from './sheet/choices'
import FaultyRows from './sheet/FaultyRows.vue'
import { t as ofSheets } from './sheet/words'
import { t } from './words'

const CategorySheet = defineAsyncComponent(() => import('./sheet/CategorySheet.vue'))
const UnlistedDepartments = defineAsyncComponent(() => import('../departments/UnlistedDepartments.vue'))

/** Previews a file of changes, then imports all of them or none. With `only`, it takes just that kind of list. */
const props = defineProps<{ only?: 'places' | 'units' | 'categories' }>()
const fileWords = computed(() => {
  if (props.only === 'places') return { label: t.placesFile, hint: t.placesHow }
  if (props.only === 'categories') return { label: ofSheets.sheets.categories, hint: ofSheets.categoriesHow }
  return props.only ? { label: t.unitsFile, hint: t.unitsHow } : { label: t.file, hint: t.fileHow }
})
const emit = defineEmits<{ saved: [] }>()

const UPLOAD_TIMEOUT_S = 180
const RUNNING_STATES = ['queued', 'checking', 'writing']

const form = useForm({ draft: false, initial: { on: localDay(), coordinates: 'wgs-84', holds: '' }, keepValues: true })
const { values } = form
const file = ref<File>()
const job = ref<ReferenceJobView>()
const preview = shallowRef<ReferenceOutcome>()
const statusMessage = ref('')
/** A copy of the previewed file, so that later edits on disk are not imported unchecked. */
const source = shallowRef<ImportSource>()
/** The latest outcome. It stays during a check and after a refusal, so that another choice can be made. */
const sheet = shallowRef<ReferenceOutcome>()
const choices = shallowRef(noChoices())
/** By a department's code, the row of the unit that it is, or null if the list lacks it. */
const sameUnits = shallowRef<Record<string, number | null>>({})
const polling = new AbortController()
onUnmounted(() => polling.abort())

const affectedCases = computed(() =>
  (preview.value?.others ?? []).reduce((sum, { kind, code }) => sum + changeImpact(kind, code).cases, 0),
)

function forgetSheet() {
  preview.value = sheet.value = source.value = job.value = undefined
  choices.value = noChoices()
  sameUnits.value = {}
}

function onFileChange(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  if (props.only) values.holds = ''
  forgetSheet()
  form.error = statusMessage.value = ''
}

/** Reset the file input, so that choosing the same file again fires `change`. */
function clearFile(event: Event) {
  const input = event.target as HTMLInputElement
  input.value = ''
  onFileChange(event)
}

/** Return a text about the added `places`, and the number of other changes. */
function summarize({ changed, communities, streets = [], offices = [] }: ReferenceOutcome) {
  const added = communities.filter(each => each.is_new).length
  const grids = communities.reduce((sum, each) => sum + each.grids.length, 0)
  const others = changed - added - grids - streets.length - offices.length
  return { places: t.places(added, grids, streets.length), others }
}
const summary = computed(() => preview.value && summarize(preview.value))

/** Count a sheet's own categories. The number of changes also has its groups and the built-in categories. */
const countListed = ({ items }: CategoryPreview): number =>
  items.filter(each => each.traits && each.state !== 'unchanged').length

/** Show the job's progress, and return whether it is still running. */
function trackProgress(latest: ReferenceJobView): boolean {
  job.value = latest
  return RUNNING_STATES.includes(latest.state)
}

/** Upload the checked file with the choices made so far, and wait for the end of its job. */
async function runJob({ dryRun }: { dryRun: boolean }): Promise<ReferenceJobView> {
  preview.value = job.value = undefined
  const body = buildUpload(source.value!, {
    on: props.only ? undefined : values.on,
    dry_run: dryRun,
    coordinates: values.coordinates,
    holds: values.holds || (props.only && props.only !== 'places' ? props.only : sheet.value?.holds),
    categories: JSON.stringify(choices.value),
    units: JSON.stringify({ same: sameUnits.value }),
  })
  // Not `form.post`: after a failed job, the same file must start a new one.
  const started = await api.post('/reference/jobs', body, { timeoutS: UPLOAD_TIMEOUT_S })
  const reload = () => api.get(url('/reference/jobs/{job_id}', started))
  return pollJob(started, reload, { isRunning: trackProgress, signal: polling.signal })
}

const lacksColumn = ({ refusal }: ReferenceJobView): boolean => refusal?.fields.file === 'column_missing'

function requireOutcome(ended: ReferenceJobView): ReferenceOutcome {
  const { outcome, refusal, more_refusals: more = [], unlisted_refusals: unlisted = 0 } = ended
  if (outcome) return outcome
  if (more.length) throw new Error(ofSheets.faults(1 + more.length + unlisted))
  throw new Error(
    [refusal?.detail ?? t.failed, lacksColumn(ended) && !props.only ? ofSheets.sayWhat : ''].join(' ').trim(),
  )
}

async function check() {
  let ended = await runJob({ dryRun: true })
  if (props.only === 'places' && lacksColumn(ended)) {
    values.holds = 'communities'
    ended = await runJob({ dryRun: true })
  }
  const outcome = requireOutcome(ended)
  sheet.value = outcome
  if (isSettled(outcome.match)) preview.value = outcome
}

async function previewImport() {
  statusMessage.value = ''
  if (props.only && isMapFile(file.value!.name)) throw new Error(t.mapFile)
  const bytes = await file.value!.arrayBuffer().catch(() => null)
  if (!bytes) throw new Error(t.changedFile)
  source.value = { columns: {}, ...source.value, file: new File([bytes], file.value!.name) }
  await check()
}

/** Check again with another sheet or column. The codes may differ then, so the choices about them go. */
function chooseColumns(chosen: ImportSource) {
  source.value = chosen
  choices.value = noChoices()
  sameUnits.value = {}
  void form.submit(check)
}

function chooseCategories(chosen: Choices) {
  choices.value = chosen
  void form.submit(check)
}

function chooseUnits(same: typeof sameUnits.value) {
  sameUnits.value = { ...sameUnits.value, ...same }
  void form.submit(check)
}

async function applyImport() {
  const outcome = requireOutcome(await runJob({ dryRun: false }))
  forgetSheet()
  const { places, others } = summarize(outcome)
  statusMessage.value = places && !others ? t.added(places) : t.applied(outcome.changed, formatFullDate(values.on))
  if (outcome.categories)
    statusMessage.value = ofSheets.applied(countListed(outcome.categories), formatFullDate(values.on))
  emit('saved')
}
</script>

<template>
  <PageLayout :heading="only ? '' : t.fromFile" narrow>
    <AppForm
      :form="form"
      :action="preview ? applyImport : previewImport"
      :submit-label="preview?.changed ? t.apply : t.check"
      :disabled="preview?.changed === 0"
    >
      <p v-if="!canDownload" class="soft">{{ t.downloadInBrowser }}</p>
      <p v-else-if="only === 'places'">
        <a :href="href(url('/reference/tables/{table}', { table: 'communities' }))" download>{{ t.template }}</a>
      </p>
      <p v-else-if="!only" class="wrap">
        {{ t.present }}
        <a
          v-for="(name, table) in t.tables"
          :key="table"
          :href="href(url('/reference/tables/{table}', { table }))"
          download
        >
          {{ name }}
        </a>
      </p>
      <FormField v-slot="{ control }" :label="fileWords.label" :hint="fileWords.hint">
        <FileButton
          v-bind="control"
          :file="file"
          required
          :disabled="form.busy"
          @click="clearFile"
          @change="onFileChange"
        />
      </FormField>
      <template v-if="!only">
        <SelectField
          id="holds"
          v-model="values.holds"
          :label="ofSheets.holds"
          :hint="ofSheets.holdsHow"
          :options="ofSheets.sheets"
          @change="forgetSheet"
        />
        <SelectField
          v-if="!sheet?.holds"
          id="coordinates"
          v-model="values.coordinates"
          :label="t.coordinatesOf"
          :hint="t.coordinatesHow"
          :options="t.coordinates"
          @change="preview = undefined"
        />
        <EffectiveDateField v-model="values.on" @change="preview = undefined" />
      </template>
      <ColumnChoice
        v-if="source && sheet?.match"
        :source="source"
        :match="sheet.match"
        :field-names="ofSheets.columns"
        :title="ofSheets.columnsTitle"
        :busy="form.busy"
        @check="chooseColumns"
      />
      <CategorySheet
        v-if="sheet?.categories"
        :preview="sheet.categories"
        :choices="choices"
        :busy="form.busy"
        @choose="chooseCategories"
      />
      <UnlistedDepartments
        v-if="sheet?.units && sheet.unlisted_departments?.length"
        :departments="sheet.unlisted_departments"
        :units="sheet.units"
        :busy="form.busy"
        @choose="chooseUnits"
      />
      <FaultyRows v-if="job && (job.more_refusals?.length || job.unchecked)" :job="job" />
      <div v-if="form.busy" role="status">
        <p>{{ job?.dry_run === false ? t.importing : t.checking }}</p>
        <progress :value="job?.rows ? job.handled : undefined" :max="job?.rows || 1" :aria-label="t.progress" />
      </div>
      <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
      <section v-if="preview && summary" role="status">
        <template v-if="summary.places">
          <h3>{{ t.wouldAdd(summary.places) }}</h3>
          <p v-if="preview.offices?.length">{{ t.withOffices(preview.offices) }}</p>
          <AddedPlaces :communities="preview.communities" />
        </template>
        <h3 v-if="preview.categories && preview.changed">
          {{ ofSheets.wouldImport(countListed(preview.categories), preview.categories.closed.length) }}
        </h3>
        <h3 v-else-if="summary.others || !summary.places">{{ t.wouldChange(summary.others) }}</h3>
        <template v-if="summary.others && !preview.categories">
          <p v-for="{ kind, added, changed, closed } in preview.totals" :key="kind">
            {{ ofSheets.total(ofSheets.kinds[kind] ?? kind, added, changed, closed) }}
          </p>
        </template>
        <p v-if="preview.unused_columns?.length">
          {{ (preview.categories || preview.units ? ofSheets : t).unused(preview.unused_columns) }}
        </p>
        <p v-if="affectedCases">
          {{ t.touches }}
          <strong>{{ t.cases(affectedCases) }}</strong>
        </p>
        <UnitRows v-if="preview.units" :units="preview.units" @choose="chooseUnits" />
        <ChangeList :changes="preview.others" show-names />
        <p v-if="preview.unlisted">{{ ofSheets.unlisted(preview.unlisted) }}</p>
      </section>
    </AppForm>
  </PageLayout>
</template>

<style scoped>
progress {
  width: 100%;
  height: 0.5rem;
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
</style>
