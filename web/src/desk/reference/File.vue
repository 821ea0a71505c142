<script setup lang="ts">
import { api } from '../../api/client'
import { pollJob } from '../../api/poll'
import { canDownload } from '../../lib/capabilities'
import { localDay } from '../../time/calendar'
import { useForm } from '../../forms/form'
import EffectiveDateField from './EffectiveDateField.vue'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, onUnmounted, ref } from 'vue'
import { href, url } from '../../api/routes'
import type { ReferenceJobView, ReferenceOutcome } from '../../api/types'
import { formatFullDate } from '../../time/format'
import Additions from './Additions.vue'
import Changes from './Changes.vue'
import { touchedBy } from './data'
import { isMapFile } from './mapFile'
import { t } from './words'

/** Many changes at once: a file is checked first, and then counts as a whole. With `only`, a list of places by name. */
const props = defineProps<{ only?: 'places' }>()
const emit = defineEmits<{ saved: [] }>()

const UPLOAD_TIMEOUT_S = 180
const RUNNING_STATES = ['queued', 'checking', 'writing']

const form = useForm({ draft: false, initial: { on: localDay(), coordinates: 'wgs-84' }, keepValues: true })
const { values } = form
const file = ref<File>()
const job = ref<ReferenceJobView>()
const found = ref<ReferenceOutcome>()
const done = ref('')
/** What is imported is what was checked, even if the file is saved again meanwhile. */
let checked: File
const polling = new AbortController()
onUnmounted(() => polling.abort())

const cases = computed(() =>
  (found.value?.others ?? []).reduce((sum, { kind, code }) => sum + touchedBy(kind, code).cases, 0),
)

function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  found.value = undefined
  form.error = done.value = ''
}

/** A browser tells of no change when the same file is chosen again after it was corrected. */
function forget(event: Event) {
  ;(event.target as HTMLInputElement).value = ''
  choose(event)
}

function countsOf({ changed, communities }: ReferenceOutcome) {
  const added = communities.filter(each => each.is_new).length
  const grids = communities.reduce((sum, each) => sum + each.grids.length, 0)
  return { places: added + grids ? t.places(added, grids) : '', others: changed - added - grids }
}
const counts = computed(() => found.value && countsOf(found.value))

function trackProgress(latest: ReferenceJobView): boolean {
  job.value = latest
  return RUNNING_STATES.includes(latest.state)
}

/** Upload the checked file and wait for the result. */
async function runJob({ dryRun }: { dryRun: boolean }): Promise<ReferenceOutcome> {
  found.value = job.value = undefined
  const body = new FormData()
  if (!props.only) body.append('on', values.on)
  body.append('dry_run', String(dryRun))
  body.append('coordinates', values.coordinates)
  body.append('file', checked)
  // Not `form.post`: after a failed job, the same file must start a new one.
  const started = await api.post('/reference/jobs', body, { timeoutS: UPLOAD_TIMEOUT_S })
  const reload = () => api.get(url('/reference/jobs/{job_id}', started))
  const { outcome, refusal } = await pollJob(started, reload, { isRunning: trackProgress, signal: polling.signal })
  if (!outcome) throw new Error(refusal?.detail ?? t.failed)
  return outcome
}

async function previewImport() {
  done.value = ''
  if (props.only && isMapFile(file.value!.name)) throw new Error(t.mapFile)
  const bytes = await file.value!.arrayBuffer().catch(() => null)
  if (!bytes) throw new Error(t.changedFile)
  checked = new File([bytes], file.value!.name)
  found.value = await runJob({ dryRun: true })
}

async function applyImport() {
  const outcome = await runJob({ dryRun: false })
  const { places, others } = countsOf(outcome)
  done.value = places && !others ? t.added(places) : t.applied(outcome.changed, formatFullDate(values.on))
  emit('saved')
}
</script>

<template>
  <article :class="{ page: !only }">
    <header v-if="!only"><h2>{{ t.fromFile }}</h2></header>
    <AppForm :form="form" :action="found ? applyImport : previewImport" :submit-label="found?.changed ? t.apply : t.check" :disabled="found?.changed === 0">
      <p v-if="!canDownload" class="soft">{{ t.downloadInBrowser }}</p>
      <p v-else-if="only"><a :href="href(url('/reference/tables/{table}', { table: 'communities' }))" download>{{ t.template }}</a></p>
      <p v-else class="wrap">
        {{ t.present }}
        <a v-for="(name, table) in t.tables" :key="table" :href="href(url('/reference/tables/{table}', { table }))" download>{{ name }}</a>
      </p>
      <FormField v-slot="{ control }" :label="only ? t.placesFile : t.file" :hint="only ? t.placesHow : t.fileHow">
        <input v-bind="control" class="input" type="file" required :disabled="form.busy" @click="forget" @change="choose">
      </FormField>
      <template v-if="!only">
        <SelectField id="coordinates" v-model="values.coordinates" :label="t.coordinatesOf" :hint="t.coordinatesHow" :options="t.coordinates" @change="found = undefined" />
        <EffectiveDateField v-model="values.on" @change="found = undefined" />
      </template>
      <div v-if="form.busy" role="status">
        <p>{{ job?.dry_run === false ? t.importing : t.checking }}</p>
        <progress :value="job?.rows ? job.handled : undefined" :max="job?.rows || 1" :aria-label="t.progress" />
      </div>
      <p v-if="done" role="status">{{ done }}</p>
      <section v-if="found && counts" role="status">
        <template v-if="counts.places">
          <h3>{{ t.wouldAdd(counts.places) }}</h3>
          <Additions :communities="found.communities" />
        </template>
        <h3 v-if="counts.others || !counts.places">{{ t.wouldChange(counts.others) }}</h3>
        <p v-if="found.unused_columns?.length">{{ t.unused(found.unused_columns) }}</p>
        <p v-if="cases">{{ t.touches }}<strong> {{ t.cases(cases) }}</strong></p>
        <Changes :changes="found.others" named />
      </section>
    </AppForm>
  </article>
</template>

<style scoped>
progress {
  width: 100%;
  height: 0.5rem;
  accent-color: var(--river);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
</style>
