<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, reactive, ref, shallowRef } from 'vue'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { OutlinePreview, PreviewedOutline } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import FileButton from '../../forms/FileButton.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import { canDownload } from '../../lib/capabilities'
import type { NamedOutline } from '../../map/OutlineMap.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf, words } from '../../words/words'
import TEMPLATE from './template.json'
import { describeLocation } from './whereabouts'
import { t } from './words'

/** Imports community and grid outlines from a survey bureau's file, with a preview on a map. */
const emit = defineEmits<{ saved: [] }>()
const OutlineMap = defineAsyncComponent(() => import('../../map/OutlineMap.vue'))
const MAX_BYTES = 5 * 1024 * 1024
const DRAWING_ORDER = ['unmatched', 'community', 'grid']
const TIMEOUT_S = 120
/** A sample for the survey bureau: a community and one of its grids. */
const TEMPLATE_URL = `data:application/geo+json,${encodeURIComponent(JSON.stringify(TEMPLATE))}`

const file = shallowRef<File>()
const form = useForm({
  draft: false,
  initial: { coordinates: 'wgs-84', meridian: '' as number | '', skipUnmatched: false, allowFar: false },
  keepValues: true,
})
const { values } = form
const preview = shallowRef<OutlinePreview>()
/** Changes with each preview, to remount the map. */
const mapKey = ref(0)
const statusMessage = ref('')

/** Manually assigned place codes, by feature label. */
const assignments = reactive(new Map<string, string>())
/** The feature whose place list is open. Only one is, since there can be a thousand of each. */
const labelBeingAssigned = ref<string>()
const distantFeature = shallowRef<OutlinePreview['far']>(null)

const outlines = computed(() => (preview.value?.outlines ?? []).map(withAssignment))
const unmatchedByServer = computed(() => preview.value?.outlines.filter(each => each.unmatched) ?? [])
const matchedCodes = computed(() => new Set(outlines.value.map(each => each.code)))
const stillUnmatched = computed(() => outlines.value.filter(each => each.unmatched))
const placesByCode = computed(() => new Map(preview.value?.places.map(each => [each.code, each])))
const mapOutlines = computed(() =>
  outlines.value
    .filter(each => each.polygons.length)
    .map(each => ({ name: outlineName(each), kind: each.tier ?? 'unmatched', polygons: each.polygons }) as NamedOutline)
    .sort((a, b) => DRAWING_ORDER.indexOf(a.kind) - DRAWING_ORDER.indexOf(b.kind)),
)
/** The first corner of the middle outline, used to tell the user where the file's outlines lie. */
const samplePoint = computed(() => mapOutlines.value[mapOutlines.value.length >> 1]?.polygons[0]?.[0]?.[0])
const hasMatches = () => outlines.value.length > stillUnmatched.value.length
const areUnmatchedResolved = () => values.skipUnmatched || !stillUnmatched.value.length
const isDistanceAccepted = () => values.allowFar || !distantFeature.value
const canSave = computed(() => hasMatches() && areUnmatchedResolved() && isDistanceAccepted())
const canRetry = computed(() => form.error && !outlines.value.length && file.value && file.value.size <= MAX_BYTES)

const countInTier = (tier: string) =>
  new Set(outlines.value.filter(each => each.tier === tier).map(each => each.code)).size
const matchSummary = computed(() => t.found(countInTier('community'), countInTier('grid')))
/** A grid is a place whose parent is in the list too. */
const isGrid = (code: string) => placesByCode.value.has(placesByCode.value.get(code)?.parent ?? '')
/** Only grids need an outline. */
const gridsWithoutOutline = computed(() =>
  (preview.value?.missing ?? []).filter(code => isGrid(code) && !matchedCodes.value.has(code)),
)
const translateLabel = (label: string) => label.replace(/^(.*)feature (\d+)$/, (_, layer, n) => t.feature(layer, n))
const outlineName = ({ code, label }: PreviewedOutline) =>
  code ? nameOf(placesByCode.value.get(code)) : translateLabel(label)
function fullName(code: string) {
  const place = placesByCode.value.get(code)
  return [placesByCode.value.get(place?.parent ?? ''), place].flatMap(each => (each ? [nameOf(each)] : [])).join(' ')
}

function withAssignment(outline: PreviewedOutline): PreviewedOutline {
  const code = outline.unmatched && assignments.get(outline.label)
  return code ? { ...outline, code, tier: isGrid(code) ? 'grid' : 'community', unmatched: null } : outline
}

const placeGroups = computed(() => {
  const codes = [...placesByCode.value.keys()].sort()
  const others = new Set(outlines.value.filter(each => each.label !== labelBeingAssigned.value).map(each => each.code))
  const isFree = (code: string) => !others.has(code)
  return [
    { name: t.freeGrids, codes: codes.filter(code => isFree(code) && isGrid(code)) },
    { name: t.freeCommunities, codes: codes.filter(code => isFree(code) && !isGrid(code)) },
    { name: t.takenPlaces, codes: codes.filter(code => !isFree(code)) },
  ].filter(each => each.codes.length)
})

async function startAssigning(label: string) {
  labelBeingAssigned.value = label
  await nextTick()
  document.getElementById('outline-place')?.focus()
}

function assign(label: string, event: Event) {
  const code = (event.target as HTMLSelectElement).value
  if (code) assignments.set(label, code)
  else assignments.delete(label)
  distantFeature.value = preview.value?.far ?? null
  values.allowFar = false
}

const requestPreview = (body: FormData) => api.post('/reference/outlines/preview', body, { timeoutS: TIMEOUT_S })

function buildUpload(chosen = new Map<string, string>()): FormData {
  const body = new FormData()
  if (chosen.size) body.append('assigned', JSON.stringify(Object.fromEntries(chosen)))
  body.append('coordinates', values.coordinates)
  if (values.meridian) body.append('meridian_deg', String(values.meridian))
  body.append('file', file.value!)
  return body
}

const onFileChange = (event: Event) => setFile((event.target as HTMLInputElement).files?.[0])

async function setFile(chosen: File | undefined) {
  file.value = chosen
  preview.value = undefined
  values.meridian = form.error = statusMessage.value = ''
  values.skipUnmatched = false
  assignments.clear()
  labelBeingAssigned.value = undefined
  if (!file.value) return
  if (file.value.size > MAX_BYTES) form.error = t.tooLarge
  else await form.submit(loadPreview)
}

async function loadPreview() {
  values.allowFar = false
  try {
    preview.value = await requestPreview(buildUpload())
  } catch (error) {
    preview.value = undefined
    throw error
  }
  distantFeature.value = preview.value.far
  values.meridian = preview.value.meridian_deg ?? ''
  mapKey.value += 1
}

async function save() {
  const body = buildUpload(assignments)
  if (assignments.size && !values.allowFar) {
    // The preview has checked the distances of matched features only.
    distantFeature.value = (await requestPreview(body)).far
    if (distantFeature.value) return
  }
  body.append('leave_unmatched', String(values.skipUnmatched))
  body.append('allow_far', String(values.allowFar))
  const { items } = await form.post('/reference/outlines', body, { timeoutS: TIMEOUT_S })
  void setFile(undefined)
  statusMessage.value = t.saved(items.length)
  emit('saved')
}

/** Reset the file input, so that choosing the same file again fires `change`. */
function clearFile(event: Event) {
  const input = event.target as HTMLInputElement
  input.value = ''
  void setFile(undefined)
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
      <FileButton v-bind="control" :file="file" :disabled="form.busy" @click="clearFile" @change="onFileChange" />
    </FormField>
    <SelectField
      v-if="preview?.meridians.length"
      id="outline-meridian"
      v-model="values.meridian"
      :label="t.meridian"
      :hint="t.meridianHow"
      :disabled="form.busy"
      @change="form.submit(loadPreview)"
    >
      <option value="" disabled>{{ t.choose }}</option>
      <option v-for="meridian in preview.meridians" :key="meridian.meridian_deg" :value="meridian.meridian_deg">
        {{ t.choice(describeLocation(meridian.longitude_deg, meridian.latitude_deg), meridian.meridian_deg) }}
      </option>
    </SelectField>
    <SelectField
      v-if="preview && !preview.in_metres"
      id="outline-source"
      v-model="values.coordinates"
      :label="t.source"
      :hint="t.sourceHow"
      :options="t.sources"
      :disabled="form.busy"
      @change="form.submit(loadPreview)"
    />
    <template v-if="preview && outlines.length">
      <div role="status">
        <h3>{{ matchSummary }}</h3>
      </div>
      <p v-if="countInTier('grid') && !countInTier('community')" class="soft">{{ t.onlyGrids }}</p>
      <template v-if="samplePoint">
        <p class="soft">{{ preview.meridians.length ? '' : t.lies(describeLocation(...samplePoint)) }}{{ t.zoom }}</p>
        <OutlineMap :key="mapKey" :outlines="mapOutlines" :label="t.map" />
      </template>
      <section v-if="unmatchedByServer.length">
        <h3>{{ stillUnmatched.length ? t.unmatched(stillUnmatched.length) : t.allAssigned }}</h3>
        <p v-if="stillUnmatched.length" class="soft">{{ t.assignHow }}</p>
        <ul>
          <li v-for="outline in unmatchedByServer" :key="outline.label">
            <p>
              <strong>{{ translateLabel(outline.label) }}</strong>
              {{
                assignments.has(outline.label)
                  ? t.assignedTo(fullName(assignments.get(outline.label)!))
                  : t.whys[outline.unmatched!]
              }}
            </p>
            <select
              v-if="labelBeingAssigned === outline.label"
              id="outline-place"
              class="input"
              :aria-label="t.placeOf(translateLabel(outline.label))"
              :value="assignments.get(outline.label) ?? ''"
              :disabled="form.busy"
              @change="assign(outline.label, $event)"
            >
              <option value="">{{ t.unassigned }}</option>
              <optgroup v-for="group in placeGroups" :key="group.name" :label="group.name">
                <option v-for="code in group.codes" :key="code" :value="code">{{ fullName(code) }}</option>
              </optgroup>
            </select>
            <button
              v-else-if="outline.polygons.length"
              type="button"
              class="button"
              :disabled="form.busy"
              @click="startAssigning(outline.label)"
            >
              {{ assignments.has(outline.label) ? t.reassign : t.assign }}
            </button>
          </li>
        </ul>
        <CheckboxField
          v-if="stillUnmatched.length && stillUnmatched.length < outlines.length"
          v-model="values.skipUnmatched"
          :label="t.leave"
        />
      </section>
      <section v-if="distantFeature">
        <ErrorMessage :error="t.far(translateLabel(distantFeature.label), distantFeature.km)" />
        <CheckboxField v-model="values.allowFar" :label="t.allowFar" />
      </section>
      <details v-if="gridsWithoutOutline.length" class="fold">
        <summary>{{ t.missing(gridsWithoutOutline.length) }}</summary>
        <p class="soft">{{ gridsWithoutOutline.map(fullName).join(' · ') }}</p>
      </details>
    </template>
    <p v-if="form.busy && !preview" role="status">{{ t.reading }}</p>
    <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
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
