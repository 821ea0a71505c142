<script setup lang="ts">
import { computed, defineAsyncComponent, onUnmounted, reactive, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { pollJob } from '../../api/poll'
import { href, url } from '../../api/routes'
import type { CategoryPreview, ReferenceJobView, ReferenceOutcome } from '../../api/types'
import SelectField from '../../forms/SelectField.vue'
import { canDownload } from '../../lib/capabilities'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import UnitRows from '../departments/UnitRows.vue'
import FaultyRows from '../imports/flow/FaultyRows.vue'
import ImportFlow from '../imports/flow/ImportFlow.vue'
import { buildUpload, isRunning, UPLOAD, type ImportSource } from '../imports/flow/source'
import AddedPlaces from './AddedPlaces.vue'
import ChangeList from './ChangeList.vue'
import { changeImpact } from './data'
import EffectiveDateField from './EffectiveDateField.vue'
import { isMapFile } from './mapFile'
import { noChoices, type Choices } from './sheet/choices'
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

const options = reactive({ on: localDay(), coordinates: 'wgs-84', holds: '' })
const importing = useAction()
const source = shallowRef<ImportSource>()
const job = shallowRef<ReferenceJobView>()
const preview = shallowRef<ReferenceOutcome>()
const statusMessage = ref('')
/** The latest outcome. It stays during a check and after a refusal, so that another choice can be made. */
const sheet = shallowRef<ReferenceOutcome>()
const choices = shallowRef(noChoices())
/** For each department's code, its row in the imported list, or null if the list lacks it. */
const sameUnits = shallowRef<Record<string, number | null>>({})
const polling = new AbortController()
onUnmounted(() => polling.abort())

const affectedCases = computed(() =>
  (preview.value?.others ?? []).reduce((sum, { kind, code }) => sum + changeImpact(kind, code).cases, 0),
)

/** The errors of a refused file, if there are several. A single error is shown as the page's error instead. */
const faults = computed(() => {
  const { refusal, more_refusals: more = [] } = job.value ?? {}
  return refusal && more.length ? [refusal, ...more].map(each => each.detail) : []
})

/** Return `places`, a description of the added places, and `others`, the number of other changes. */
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
  return isRunning(latest.state)
}

/** Upload the file with the choices made so far, and wait for the end of its job. */
async function runJob({ dryRun }: { dryRun: boolean }): Promise<ReferenceJobView> {
  job.value = undefined
  const fixedContent = props.only !== 'places' && props.only
  const body = buildUpload(source.value!, {
    on: props.only ? undefined : options.on,
    dry_run: dryRun,
    coordinates: options.coordinates,
    holds: options.holds || fixedContent || sheet.value?.holds,
    categories: JSON.stringify(choices.value),
    units: JSON.stringify({ same: sameUnits.value }),
  })
  const started = await api.post('/reference/jobs', body, UPLOAD)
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
  preview.value = job.value = undefined
  statusMessage.value = ''
  if (props.only && isMapFile(source.value!.file.name)) throw new Error(t.mapFile)
  let ended = await runJob({ dryRun: true })
  if (props.only === 'places' && lacksColumn(ended)) {
    options.holds = 'communities'
    ended = await runJob({ dryRun: true })
  }
  sheet.value = requireOutcome(ended)
  preview.value = sheet.value
}

/** Check another file, sheet or column. Its codes may differ, so the choices of categories and units are reset. */
function chooseSource(chosen: ImportSource) {
  // The last outcome still applies if only a column has changed.
  if (chosen.file !== source.value?.file || chosen.sheet !== sheet.value?.match?.sheet) sheet.value = undefined
  // With `only`, it is `check` that guesses what a file holds, and that guess may not fit another file.
  if (props.only && chosen.file !== source.value?.file) options.holds = ''
  source.value = chosen
  choices.value = noChoices()
  sameUnits.value = {}
  void importing.run(check)
}

function chooseCategories(chosen: Choices) {
  choices.value = chosen
  void importing.run(check)
}

function chooseUnits(same: typeof sameUnits.value) {
  sameUnits.value = { ...sameUnits.value, ...same }
  void importing.run(check)
}

async function applyImport() {
  preview.value = undefined
  const outcome = requireOutcome(await runJob({ dryRun: false }))
  sheet.value = undefined
  const { places, others } = summarize(outcome)
  statusMessage.value = places && !others ? t.added(places) : t.applied(outcome.changed, formatFullDate(options.on))
  if (outcome.categories)
    statusMessage.value = ofSheets.applied(countListed(outcome.categories), formatFullDate(options.on))
  emit('saved')
}
</script>

<template>
  <PageLayout :heading="only ? '' : t.fromFile" narrow>
    <div class="file-import">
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
      <template v-if="!only">
        <SelectField
          id="holds"
          v-model="options.holds"
          :label="ofSheets.holds"
          :hint="ofSheets.holdsHow"
          :options="ofSheets.sheets"
          :disabled="importing.busy"
          @change="source && chooseSource({ file: source.file, columns: {} })"
        />
        <SelectField
          v-if="!sheet?.holds"
          id="coordinates"
          v-model="options.coordinates"
          :label="t.coordinatesOf"
          :hint="t.coordinatesHow"
          :options="t.coordinates"
          :disabled="importing.busy"
          @change="source && importing.run(check)"
        />
        <EffectiveDateField v-model="options.on" :disabled="importing.busy" @change="preview = undefined" />
      </template>
      <ImportFlow
        :key="only ?? options.holds"
        v-bind="fileWords"
        :field-names="ofSheets.columns"
        :columns-title="ofSheets.columnsTitle"
        :source="source"
        :match="job?.outcome?.match"
        :job="job"
        :busy="importing.busy"
        :error="importing.error"
        @check="chooseSource"
      >
        <CategorySheet
          v-if="sheet?.categories"
          :preview="sheet.categories"
          :choices="choices"
          :busy="importing.busy"
          @choose="chooseCategories"
        />
        <UnlistedDepartments
          v-if="sheet?.units && sheet.unlisted_departments?.length"
          :departments="sheet.unlisted_departments"
          :units="sheet.units"
          :busy="importing.busy"
          @choose="chooseUnits"
        />
        <FaultyRows :faults="faults" :unlisted="job?.unlisted_refusals" />
        <p v-if="job?.unchecked">{{ ofSheets.unchecked }}</p>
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
        <button
          v-if="source && !statusMessage && preview?.changed !== 0"
          type="button"
          class="button main"
          :disabled="importing.busy || !options.on"
          @click="importing.run(preview ? applyImport : check)"
        >
          {{ preview ? t.apply : t.check }}
        </button>
      </ImportFlow>
    </div>
  </PageLayout>
</template>

<style scoped>
.file-import {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.button {
  justify-self: start;
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
</style>
