<script setup lang="ts">
import { computed, onUnmounted, ref, useId } from 'vue'
import { useAction } from '../../api/action'
import { href, url } from '../../api/routes'
import type { ReferenceJobView, ReferenceOutcome } from '../../api/types'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Additions from './Additions.vue'
import Changes from './Changes.vue'
import { today, touchedBy } from './data'
import { runJob } from './job'
import { isMapFile } from './mapFile'
import { t } from './words'

/** Many changes at once: a file is checked first, and then counts as a whole. With `only`, a list of places by name. */
const props = defineProps<{ only?: 'places' }>()
const emit = defineEmits<{ saved: [] }>()

const id = useId()
const file = ref<File>()
const on = ref(today())
const coordinates = ref<keyof typeof t.coordinates>('wgs-84')
const job = ref<ReferenceJobView>()
const found = ref<ReferenceOutcome>()
const sending = useAction()
const done = ref('')
/** What is imported is what was checked, even if the file is saved again meanwhile. */
let checked: File
let isWatched = true
onUnmounted(() => (isWatched = false))

const cases = computed(() =>
  (found.value?.others ?? []).reduce((sum, { kind, code }) => sum + touchedBy(kind, code).cases, 0),
)

function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  found.value = undefined
  sending.error = done.value = ''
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

async function send(isOnlyChecked: boolean) {
  done.value = ''
  if (props.only && isMapFile(file.value!.name)) return void (sending.error = t.mapFile)
  if (isOnlyChecked) {
    const bytes = await file.value!.arrayBuffer().catch(() => null)
    if (!bytes) return void (sending.error = t.changedFile)
    checked = new File([bytes], file.value!.name)
  }
  const body = new FormData()
  if (!props.only) body.append('on', on.value)
  body.append('dry_run', String(isOnlyChecked))
  body.append('coordinates', coordinates.value)
  body.append('file', checked)
  const { outcome, refusal } = await runJob(body, told => !!(job.value = told) && isWatched)
  if (!outcome) return void (sending.error = refusal?.detail ?? t.failed)
  if (isOnlyChecked) return void (found.value = outcome)
  const { places, others } = countsOf(outcome)
  done.value = places && !others ? t.added(places) : t.applied(outcome.changed, formatFullDate(on.value))
  emit('saved')
}

function submit() {
  const isOnlyChecked = !found.value
  found.value = job.value = undefined
  void sending.run(() => send(isOnlyChecked))
}
</script>

<template>
  <article :class="{ page: !only }">
    <header v-if="!only"><h2>{{ t.fromFile }}</h2></header>
    <form @submit.prevent="submit">
      <p v-if="only"><a :href="href(url('/reference/tables/{table}', { table: 'communities' }))" download>{{ t.template }}</a></p>
      <p v-else>
        {{ t.present }}
        <a v-for="(name, table) in t.tables" :key="table" :href="href(url('/reference/tables/{table}', { table }))" download>{{ name }}</a>
      </p>
      <div class="field">
        <label :for="id">{{ only ? t.placesFile : t.file }}</label>
        <input :id="id" class="input" type="file" required :disabled="sending.busy" :aria-describedby="`${id}-how`" @click="forget" @change="choose">
        <p :id="`${id}-how`" class="soft">{{ only ? t.placesHow : t.fileHow }}</p>
      </div>
      <div v-if="!only" class="field">
        <label for="coordinates">{{ t.coordinatesOf }}</label>
        <select id="coordinates" v-model="coordinates" class="input" aria-describedby="coordinates-how" @change="found = undefined">
          <option v-for="(name, value) in t.coordinates" :key="value" :value="value">{{ name }}</option>
        </select>
        <p id="coordinates-how" class="soft">{{ t.coordinatesHow }}</p>
      </div>
      <div v-if="!only" class="field">
        <label for="on">{{ t.from }}</label>
        <input id="on" v-model="on" class="input" type="date" :min="today()" required aria-describedby="on-how" @change="found = undefined">
        <p id="on-how" class="soft">{{ t.fromHow }}</p>
      </div>
      <div v-if="sending.busy" role="status">
        <p>{{ job?.dry_run === false ? t.importing : t.checking }}</p>
        <progress :value="job?.rows ? job.handled : undefined" :max="job?.rows || 1" :aria-label="t.progress" />
      </div>
      <ErrorMessage :error="sending.error" />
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
      <button class="button main" :disabled="sending.busy || found?.changed === 0">{{ found?.changed ? t.apply : t.check }}</button>
    </form>
  </article>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
progress {
  width: 100%;
  height: 0.5rem;
  accent-color: var(--river);
}
a {
  display: inline-block;
  margin-right: var(--gap-3);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
</style>
