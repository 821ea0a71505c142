<script setup lang="ts">
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { OutlinePreview, PreviewedOutline } from '../../api/types'
import type { NamedOutline } from '../../map/OutlineMap.vue'
import { uuid } from '../../outbox/ids'
import { nameOf, words } from '../../words/words'
import { TEMPLATE } from './template'
import { whereabouts } from './whereabouts'
import { t } from './words'

/** The outlines of communities and grids from a survey bureau's file, which is shown on a map before it is saved. */
const emit = defineEmits<{ saved: [] }>()
const OutlineMap = defineAsyncComponent(() => import('../../map/OutlineMap.vue'))
const LARGEST_BYTES = 5 * 1024 * 1024
const KINDS = ['unmatched', 'community', 'grid']
const TIMEOUT_S = 120

const input = ref<HTMLInputElement>()
const file = shallowRef<File>()
const coordinates = ref<keyof typeof t.sources>('wgs-84')
const meridian = ref<number | ''>('')
const leavesUnmatched = ref(false)
const allowsFar = ref(false)
const preview = shallowRef<OutlinePreview>()
/** Each preview gets a map of its own. */
const previews = ref(0)
const sending = attempt()
const done = ref('')

const outlines = computed(() => preview.value?.outlines ?? [])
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
    (leavesUnmatched.value || !unmatched.value.length) &&
    (allowsFar.value || !preview.value?.far),
)

const countOf = (tier: string) => outlines.value.filter(each => each.tier === tier).length
const matched = computed(() => t.found(countOf('community'), countOf('grid')))
/** Only grids need an outline; a grid is a place whose parent is in the list too. */
const missing = computed(() =>
  (preview.value?.missing ?? []).filter(code => places.value.has(places.value.get(code)?.parent ?? '')),
)
const labelOf = (label: string) => label.replace(/^(.*)feature (\d+)$/, (_, layer, n) => t.feature(layer, n))
const shownName = ({ code, label }: PreviewedOutline) => (code ? nameOf(places.value.get(code)) : labelOf(label))
function fullName(code: string) {
  const place = places.value.get(code)
  return [places.value.get(place?.parent ?? ''), place].flatMap(each => (each ? [nameOf(each)] : [])).join(' ')
}

function form(): FormData {
  const body = new FormData()
  body.append('coordinates', coordinates.value)
  if (meridian.value) body.append('meridian_deg', String(meridian.value))
  body.append('file', file.value!)
  return body
}

async function choose() {
  file.value = input.value?.files?.[0]
  preview.value = undefined
  meridian.value = sending.fault = done.value = ''
  leavesUnmatched.value = false
  if (!file.value) return
  if (file.value.size > LARGEST_BYTES) sending.fault = t.tooLarge
  else await check()
}

async function check() {
  allowsFar.value = false
  await sending.run(
    async () => {
      preview.value = await api.post('/reference/outlines/preview', { key: uuid(), body: form(), timeoutS: TIMEOUT_S })
      meridian.value = preview.value.meridian_deg ?? ''
      previews.value += 1
    },
    () => (preview.value = undefined),
  )
}

async function save() {
  const body = form()
  body.append('leave_unmatched', String(leavesUnmatched.value))
  body.append('allow_far', String(allowsFar.value))
  await sending.run(async () => {
    const { items } = await api.post('/reference/outlines', { key: uuid(), body, timeoutS: TIMEOUT_S })
    done.value = t.saved(items.length)
    preview.value = file.value = undefined
    if (input.value) input.value.value = ''
    emit('saved')
  })
}

/** A browser reports no change if the same file is chosen again after it was corrected. */
function forget() {
  if (input.value) input.value.value = ''
  void choose()
}
</script>

<template>
  <form @submit.prevent="save">
    <p>{{ t.how }}</p>
    <p class="links">
      <a :href="TEMPLATE" download="template.geojson">{{ t.template }}</a>
      <a :href="href('/reference/outlines')" download="outlines.geojson">{{ t.present }}</a>
    </p>
    <div class="field">
      <label for="outline-file">{{ t.file }}</label>
      <input id="outline-file" ref="input" class="input" type="file" :disabled="sending.busy" aria-describedby="outline-file-how" @click="forget" @change="choose">
      <p id="outline-file-how" class="soft">{{ t.fileHow }}</p>
    </div>
    <div v-if="preview?.meridians.length" class="field">
      <label for="outline-meridian">{{ t.meridian }}</label>
      <select id="outline-meridian" v-model="meridian" class="input" :disabled="sending.busy" aria-describedby="outline-meridian-how" @change="check">
        <option value="" disabled>{{ t.choose }}</option>
        <option v-for="each in preview.meridians" :key="each.meridian_deg" :value="each.meridian_deg">{{ t.choice(whereabouts(each.longitude_deg, each.latitude_deg), each.meridian_deg) }}</option>
      </select>
      <p id="outline-meridian-how" class="soft">{{ t.meridianHow }}</p>
    </div>
    <div v-if="preview && !preview.in_metres" class="field">
      <label for="outline-source">{{ t.source }}</label>
      <select id="outline-source" v-model="coordinates" class="input" :disabled="sending.busy" aria-describedby="outline-source-how" @change="check">
        <option v-for="(name, value) in t.sources" :key="value" :value="value">{{ name }}</option>
      </select>
      <p id="outline-source-how" class="soft">{{ t.sourceHow }}</p>
    </div>
    <template v-if="preview && outlines.length">
      <div role="status"><h3>{{ matched }}</h3></div>
      <p v-if="countOf('grid') && !countOf('community')" class="soft">{{ t.onlyGrids }}</p>
      <template v-if="location">
        <p class="soft">{{ preview.meridians.length ? '' : t.lies(whereabouts(...location)) }}{{ t.zoom }}</p>
        <OutlineMap :key="previews" :outlines="drawn" :label="t.map" />
      </template>
      <section v-if="preview.far">
        <p class="fault" role="alert">{{ t.far(preview.far.label, preview.far.km) }}</p>
        <label class="tick"><input v-model="allowsFar" type="checkbox">{{ t.allowFar }}</label>
      </section>
      <section v-if="unmatched.length">
        <h3>{{ t.unmatched(unmatched.length) }}</h3>
        <ul>
          <li v-for="each in unmatched" :key="each.label"><strong>{{ labelOf(each.label) }}</strong> {{ t.whys[each.unmatched!] }}</li>
        </ul>
        <label v-if="unmatched.length < outlines.length" class="tick"><input v-model="leavesUnmatched" type="checkbox">{{ t.leave }}</label>
      </section>
      <details v-if="missing.length" class="fold">
        <summary>{{ t.missing(missing.length) }}</summary>
        <p class="soft">{{ missing.map(fullName).join(' · ') }}</p>
      </details>
    </template>
    <p v-if="sending.busy && !preview" role="status">{{ t.reading }}</p>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <p v-if="done" role="status">{{ done }}</p>
    <button v-if="outlines.length" class="button main" :disabled="sending.busy || !canSave">{{ t.save }}</button>
    <button v-else-if="sending.fault && file && file.size <= LARGEST_BYTES" type="button" class="button" @click="check">{{ words.tryAgain }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
.links a {
  display: inline-block;
  margin-right: var(--gap-3);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
</style>
