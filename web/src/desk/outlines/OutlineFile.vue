<script setup lang="ts">
import { canDownload } from '../../lib/capabilities'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import SelectField from '../../forms/SelectField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, defineAsyncComponent, nextTick, reactive, ref, shallowRef } from 'vue'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { OutlinePreview, PreviewedOutline } from '../../api/types'
import type { NamedOutline } from '../../map/OutlineMap.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf, words } from '../../words/words'
import TEMPLATE from './template.json'
import { whereabouts } from './whereabouts'
import { t } from './words'

/** The outlines of communities and grids from a survey bureau's file, which is shown on a map before it is saved. */
const emit = defineEmits<{ saved: [] }>()
const OutlineMap = defineAsyncComponent(() => import('../../map/OutlineMap.vue'))
const LARGEST_BYTES = 5 * 1024 * 1024
const KINDS = ['unmatched', 'community', 'grid']
const TIMEOUT_S = 120
/** A sample for the survey bureau: a community and one of its grids. */
const TEMPLATE_URL = `data:application/geo+json,${encodeURIComponent(JSON.stringify(TEMPLATE))}`

const input = ref<HTMLInputElement>()
const file = shallowRef<File>()
const form = useForm({
  draft: false,
  initial: { coordinates: 'wgs-84', meridian: '' as number | '', skipUnmatched: false, allowFar: false },
  keepValues: true,
})
const { values } = form
const preview = shallowRef<OutlinePreview>()
/** Each preview gets a map of its own. */
const previews = ref(0)
const done = ref('')

/** The codes of the places that are chosen by hand, by the labels of their features. */
const assigned = reactive(new Map<string, string>())
/** One feature at a time has the list of places, as both can number a thousand. */
const assigning = ref<string>()
const far = shallowRef<OutlinePreview['far']>(null)

const outlines = computed(() => (preview.value?.outlines ?? []).map(withAssignment))
const assignable = computed(() => preview.value?.outlines.filter(each => each.unmatched) ?? [])
const taken = computed(() => new Set(outlines.value.map(each => each.code)))
const unmatched = computed(() => outlines.value.filter(each => each.unmatched))
const places = computed(() => new Map(preview.value?.places.map(each => [each.code, each])))
const drawn = computed(() =>
  outlines.value
    .filter(each => each.polygons.length)
    .map(each => ({ name: shownName(each), kind: each.tier ?? 'unmatched', polygons: each.polygons }) as NamedOutline)
    .sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind)),
)
const location = computed(() => drawn.value[drawn.value.length >> 1]?.polygons[0]?.[0]?.[0])
const canSave = computed(
  () =>
    outlines.value.length > unmatched.value.length &&
    (values.skipUnmatched || !unmatched.value.length) &&
    (values.allowFar || !far.value),
)
const canRetry = computed(() => form.error && !outlines.value.length && file.value && file.value.size <= LARGEST_BYTES)

const countOf = (tier: string) => new Set(outlines.value.filter(each => each.tier === tier).map(each => each.code)).size
const matched = computed(() => t.found(countOf('community'), countOf('grid')))
/** A grid is a place whose parent is in the list too. */
const isGrid = (code: string) => places.value.has(places.value.get(code)?.parent ?? '')
/** Only grids need an outline. */
const missing = computed(() => (preview.value?.missing ?? []).filter(code => isGrid(code) && !taken.value.has(code)))
const labelOf = (label: string) => label.replace(/^(.*)feature (\d+)$/, (_, layer, n) => t.feature(layer, n))
const shownName = ({ code, label }: PreviewedOutline) => (code ? nameOf(places.value.get(code)) : labelOf(label))
function fullName(code: string) {
  const place = places.value.get(code)
  return [places.value.get(place?.parent ?? ''), place].flatMap(each => (each ? [nameOf(each)] : [])).join(' ')
}

function withAssignment(outline: PreviewedOutline): PreviewedOutline {
  const code = outline.unmatched && assigned.get(outline.label)
  return code ? { ...outline, code, tier: isGrid(code) ? 'grid' : 'community', unmatched: null } : outline
}

const choices = computed(() => {
  const codes = [...places.value.keys()].sort()
  const others = new Set(outlines.value.filter(each => each.label !== assigning.value).map(each => each.code))
  const isFree = (code: string) => !others.has(code)
  return [
    { name: t.freeGrids, codes: codes.filter(code => isFree(code) && isGrid(code)) },
    { name: t.freeCommunities, codes: codes.filter(code => isFree(code) && !isGrid(code)) },
    { name: t.takenPlaces, codes: codes.filter(code => !isFree(code)) },
  ].filter(each => each.codes.length)
})

async function offerPlaces(label: string) {
  assigning.value = label
  await nextTick()
  document.getElementById('outline-place')?.focus()
}

function assign(label: string, event: Event) {
  const code = (event.target as HTMLSelectElement).value
  if (code) assigned.set(label, code)
  else assigned.delete(label)
  far.value = preview.value?.far ?? null
  values.allowFar = false
}

const readPreview = (body: FormData) => api.post('/reference/outlines/preview', body, { timeoutS: TIMEOUT_S })

function buildUpload(chosen = new Map<string, string>()): FormData {
  const body = new FormData()
  if (chosen.size) body.append('assigned', JSON.stringify(Object.fromEntries(chosen)))
  body.append('coordinates', values.coordinates)
  if (values.meridian) body.append('meridian_deg', String(values.meridian))
  body.append('file', file.value!)
  return body
}

async function choose() {
  file.value = input.value?.files?.[0]
  preview.value = undefined
  values.meridian = form.error = done.value = ''
  values.skipUnmatched = false
  assigned.clear()
  assigning.value = undefined
  if (!file.value) return
  if (file.value.size > LARGEST_BYTES) form.error = t.tooLarge
  else await form.submit(loadPreview)
}

async function loadPreview() {
  values.allowFar = false
  try {
    preview.value = await readPreview(buildUpload())
  } catch (error) {
    preview.value = undefined
    throw error
  }
  far.value = preview.value.far
  values.meridian = preview.value.meridian_deg ?? ''
  previews.value += 1
}

async function save() {
  const body = buildUpload(assigned)
  if (assigned.size && !values.allowFar) {
    // The preview has checked the distances of matched features only.
    far.value = (await readPreview(body)).far
    if (far.value) return
  }
  body.append('leave_unmatched', String(values.skipUnmatched))
  body.append('allow_far', String(values.allowFar))
  const { items } = await form.post('/reference/outlines', body, { timeoutS: TIMEOUT_S })
  forget()
  done.value = t.saved(items.length)
  emit('saved')
}

/** A browser reports no change if the same file is chosen again after it was corrected. */
function forget() {
  if (input.value) input.value.value = ''
  void choose()
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="outlines.length ? t.save : undefined" :disabled="!canSave">
    <p>{{ t.how }}</p>
    <p v-if="!canDownload" class="soft">{{ t.downloadInBrowser }}</p>
    <p v-else class="links wrap">
      <a :href="TEMPLATE_URL" download="template.geojson">{{ t.template }}</a>
      <a :href="href('/reference/outlines')" download="outlines.geojson">{{ t.present }}</a>
    </p>
    <FormField id="outline-file" v-slot="{ control }" :label="t.file" :hint="t.fileHow">
      <input v-bind="control" ref="input" class="input" type="file" :disabled="form.busy" @click="forget" @change="choose">
    </FormField>
    <SelectField v-if="preview?.meridians.length" id="outline-meridian" v-model="values.meridian" :label="t.meridian" :hint="t.meridianHow" :disabled="form.busy" @change="form.submit(loadPreview)">
      <option value="" disabled>{{ t.choose }}</option>
      <option v-for="each in preview.meridians" :key="each.meridian_deg" :value="each.meridian_deg">{{ t.choice(whereabouts(each.longitude_deg, each.latitude_deg), each.meridian_deg) }}</option>
    </SelectField>
    <SelectField v-if="preview && !preview.in_metres" id="outline-source" v-model="values.coordinates" :label="t.source" :hint="t.sourceHow" :options="t.sources" :disabled="form.busy" @change="form.submit(loadPreview)" />
    <template v-if="preview && outlines.length">
      <div role="status"><h3>{{ matched }}</h3></div>
      <p v-if="countOf('grid') && !countOf('community')" class="soft">{{ t.onlyGrids }}</p>
      <template v-if="location">
        <p class="soft">{{ preview.meridians.length ? '' : t.lies(whereabouts(...location)) }}{{ t.zoom }}</p>
        <OutlineMap :key="previews" :outlines="drawn" :label="t.map" />
      </template>
      <section v-if="assignable.length">
        <h3>{{ unmatched.length ? t.unmatched(unmatched.length) : t.allAssigned }}</h3>
        <p v-if="unmatched.length" class="soft">{{ t.assignHow }}</p>
        <ul>
          <li v-for="each in assignable" :key="each.label">
            <p><strong>{{ labelOf(each.label) }}</strong> {{ assigned.has(each.label) ? t.assignedTo(fullName(assigned.get(each.label)!)) : t.whys[each.unmatched!] }}</p>
            <select v-if="assigning === each.label" id="outline-place" class="input" :aria-label="t.placeOf(labelOf(each.label))" :value="assigned.get(each.label) ?? ''" :disabled="form.busy" @change="assign(each.label, $event)">
              <option value="">{{ t.unassigned }}</option>
              <optgroup v-for="group in choices" :key="group.name" :label="group.name">
                <option v-for="code in group.codes" :key="code" :value="code">{{ fullName(code) }}</option>
              </optgroup>
            </select>
            <button v-else-if="each.polygons.length" type="button" class="button" :disabled="form.busy" @click="offerPlaces(each.label)">{{ assigned.has(each.label) ? t.reassign : t.assign }}</button>
          </li>
        </ul>
        <CheckboxField v-if="unmatched.length && unmatched.length < outlines.length" v-model="values.skipUnmatched" :label="t.leave" />
      </section>
      <section v-if="far">
        <ErrorMessage :error="t.far(labelOf(far.label), far.km)" />
        <CheckboxField v-model="values.allowFar" :label="t.allowFar" />
      </section>
      <details v-if="missing.length" class="fold">
        <summary>{{ t.missing(missing.length) }}</summary>
        <p class="soft">{{ missing.map(fullName).join(' · ') }}</p>
      </details>
    </template>
    <p v-if="form.busy && !preview" role="status">{{ t.reading }}</p>
    <p v-if="done" role="status">{{ done }}</p>
    <template v-if="canRetry" #buttons>
      <button type="button" class="button" @click="form.submit(loadPreview)">{{ words.tryAgain }}</button>
    </template>
  </AppForm>
</template>

<style scoped>
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2);
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
</style>
