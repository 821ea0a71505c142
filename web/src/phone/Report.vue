<script setup lang="ts">
import { computed, defineAsyncComponent, onMounted, ref, watch } from 'vue'
import { ReportCaseLimits } from '../api/lengths'
import type { PlaceView, Point } from '../api/types'
import { draft } from '../outbox/draft'
import { entries, keep } from '../outbox/outbox'
import { unready } from '../outbox/photo'
import { prefilled } from '../shell/prefill'
import { go, id } from '../shell/router'
import { account, categories, isOffered, may, places } from '../shell/session'
import Emergency from '../ui/Emergency.vue'
import Finder from '../ui/Finder.vue'
import { usePageClass } from '../ui/pageClass'
import Photos from '../ui/Photos.vue'
import Sheet from '../ui/Sheet.vue'
import { caseTitle } from '../words/title'
import { nameOf, words } from '../words/words'
import { addressIn } from './address'
import Announced from './Announced.vue'
import Frame from './Frame.vue'
import MarkPlace from './MarkPlace.vue'
import Nearby from './Nearby.vue'
import { whereAmI } from './place'

const OFFERED = 3

/** What a resident can vote on now; fetched after the form. */
const Waiting = defineAsyncComponent(() => import('./decide/Waiting.vue'))
const Watches = defineAsyncComponent(() => import('./care/Watches.vue'))

interface Fields {
  text: string
  address: string
  category: string | null
  grid: string | null
  point: Point | null
  danger: boolean
  confidential: boolean
  anonymous: boolean
  settled: boolean
  confirmed: boolean
}
/** A correction has an address and a draft of its own. */
const form = draft<Fields>(
  ['report', id.value].filter(Boolean).join(' '),
  {
    text: '',
    address: '',
    category: null,
    grid: null,
    point: null,
    danger: false,
    confidential: false,
    anonymous: false,
    settled: false,
    confirmed: false,
  },
  ['evidence', 'after'],
)
const { fields, shots } = form
Object.assign(fields.value, prefilled())

/** 长辈模式 asks for a photo and a sentence; the centre finds the rest. */
const simple = 'elder' in document.documentElement.dataset
const choosing = ref<'category' | 'grid' | 'place' | null>(null)
const fault = ref('')

const kinds = computed(() => categories.value.filter(kind => kind.parent && isOffered(kind)))
const chosen = computed(() => kinds.value.find(({ code }) => code === fields.value.category))
/** What was chosen without a network may have been closed since; without a category the centre finds one. */
const isClosed = computed(() => !!fields.value.category && kinds.value.length > 0 && !chosen.value)
/** The categories of one's own last reports come first. */
const offered = computed(() => {
  const used = entries.value.map(({ body }) => body.category)
  const known = [chosen.value?.code, ...used, ...kinds.value.map(({ code }) => code)]
  return [...new Set(known)].flatMap(code => kinds.value.filter(kind => kind.code === code)).slice(0, OFFERED)
})
/** A grid, or a building in it. */
const place = computed(() => places.value.find(({ code }) => code === fields.value.grid))
/** The grids that a grid worker looks after: one, unless a colleague is away. */
const own = computed(() => [account.value?.grid, ...(account.value?.further_grids ?? [])].filter(each => !!each))
const isNear = ({ code, parent }: PlaceView) =>
  !own.value.length || own.value.includes(code) || own.value.includes(parent)
/** Without one the system goes by the position, by that of a photo, or by the reporter's home. */
const grid = computed(
  () =>
    (own.value.length === 1 && own.value[0]) ||
    (place.value?.tier === 'building' ? place.value.parent : place.value?.code) ||
    null,
)
const maySettle = computed(() => may('grid_worker') && chosen.value?.small)
/** The tick stays for another category that can be settled, and counts for no other. */
const isSettled = computed(() => fields.value.settled && !!maySettle.value)
/** Photos show what was mended in public, before and after. */
const showsBoth = computed(() => isSettled.value && !!chosen.value?.photos)

const titles = computed(() => ({ category: words.category, grid: words.chooseBuilding, place: words.markPlace }))
const items = computed(() =>
  choosing.value === 'grid'
    ? places.value
        .filter(each => isOffered(each) && isNear(each))
        .map(place => ({ key: place.code, name: nameOf(place), hint: place.code }))
    : [
        { key: '', name: words.unsure, hint: '' },
        ...kinds.value.map(kind => ({
          key: kind.code,
          name: nameOf(kind),
          hint: nameOf(categories.value.find(({ code }) => code === kind.parent)),
        })),
      ],
)

function choose({ key }: { key: string }) {
  if (choosing.value === 'grid') fields.value.grid = key
  else fields.value.category = key || null
  choosing.value = null
}

/** What is marked counts before where the phone is, and names the grid; a building in that grid stays chosen. */
function mark(point: Point, marked: string | null) {
  fields.value.point = point
  const found = places.value.find(({ code }) => code === marked)
  if (found && isOffered(found) && isNear(found) && found.code !== grid.value) fields.value.grid = found.code
  choosing.value = null
}

// The phone's position is never waited for. The one that counts is where the report was begun, not where the page was opened.
onMounted(whereAmI)
watch(
  () => !!fields.value.text || shots.value.evidence!.length > 0,
  async begun => {
    const here = begun && !fields.value.point && (await whereAmI())
    if (here) fields.value.point ??= here
  },
)

// Whoever asks for secrecy in words may not see the box. It can be unticked again.
const asksForSecrecy = computed(() =>
  words.secrecyPhrases.some(phrase => fields.value.text.toLowerCase().includes(phrase)),
)
watch(asksForSecrecy, asks => asks && (fields.value.confidential = true))

const missing = (): string => {
  const { text, danger, confirmed } = fields.value
  const needsNoWords = isSettled.value
    ? showsBoth.value
    : danger || (!!chosen.value && shots.value.evidence!.length > 0)
  if (!text.trim() && !needsNoWords) return simple || isSettled.value ? words.needsWords : words.needsWordsOrCategory
  if (showsBoth.value && !(shots.value.evidence!.length && shots.value.after!.length)) return words.needsPhotos
  if (isSettled.value && !confirmed) return words.needsAgreement
  return ''
}

async function submit() {
  fault.value = missing()
  if (fault.value) return document.getElementById('text')?.focus()
  const { text, category, point, danger } = fields.value
  const address = addressIn(place.value, fields.value.address)
  const common = {
    ...(grid.value && { grid: grid.value }),
    text: text.trim(),
    category: isClosed.value ? null : category,
    ...(point && { point }),
    ...(address && { address }),
  }
  const { evidence, after } = shots.value
  const secrecy = fields.value.anonymous
    ? { anonymous: true, confidential: true }
    : fields.value.confidential && { confidential: true }
  const submission = { title: caseTitle(common.text, common.category), times: { occurred_at: Date.now() }, draft: form }
  if (isSettled.value)
    await keep({
      ...submission,
      kind: 'settle',
      path: '/cases/on-the-spot',
      body: { ...common, grid: common.grid!, category: common.category!, confirmed: true },
      shots: { before: evidence!, after: after! },
    })
  else
    await keep({
      ...submission,
      kind: 'report',
      path: '/cases',
      body: { ...common, ...(danger && { danger }), ...secrecy, channel: 'app' },
      shots: { evidence: evidence! },
    })
  go('/records')
}

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame>
    <Announced v-if="!id && may('resident')" />
    <Watches v-if="!id && may('resident')" />
    <Waiting v-if="!id && may('resident')" />
    <form novalidate @submit.prevent="submit">
      <h1>{{ words.whatIsIt }}</h1>

      <Photos v-model="shots.evidence!" :label="showsBoth ? words.before : words.takePhoto" video />

      <fieldset v-if="!simple" class="field">
        <legend>{{ words.category }}</legend>
        <div class="kinds">
          <label v-for="kind in offered" :key="kind.code">
            <input v-model="fields.category" class="unseen" type="radio" name="category" :value="kind.code">
            <span class="button">{{ nameOf(kind) }}</span>
          </label>
          <button type="button" class="button more" @click="choosing = 'category'">{{ words.moreCategories }}</button>
        </div>
        <p v-if="isClosed" class="soft" role="status">{{ words.categoryClosed }}</p>
      </fieldset>

      <div v-if="maySettle" class="field">
        <label class="tick"><input v-model="fields.settled" type="checkbox"><span>{{ words.settled }}<small class="soft">{{ words.settledHow }}</small></span></label>
        <template v-if="isSettled">
          <Photos v-if="showsBoth" v-model="shots.after!" :label="words.after" />
          <label class="tick"><input v-model="fields.confirmed" type="checkbox"><span>{{ words.residentAgrees }}</span></label>
        </template>
      </div>

      <div class="field">
        <label for="text">{{ words.inWords }}</label>
        <textarea
          id="text"
          v-model="fields.text"
          class="input"
          rows="3"
          v-bind="ReportCaseLimits.text"
          :placeholder="words.inWordsHow"
          :aria-describedby="fault ? 'fault' : undefined"
          :aria-invalid="!!fault"
        />
        <p v-if="fault" id="fault" class="fault" role="alert">{{ fault }}</p>
      </div>

      <div v-if="!isSettled" class="field">
        <label class="tick"><input v-model="fields.danger" type="checkbox"><span>{{ words.danger }}</span></label>
        <Emergency v-if="fields.danger" :reason="words.dangerFirst" />
      </div>

      <Nearby v-if="!id && !isSettled" :category="fields.category" :point="fields.point" :grid="grid" :text="fields.text" @joined="form.clear()" />

      <div v-if="own.length !== 1" class="field">
        <p class="label">{{ words.whichBuilding }}</p>
        <p class="soft">{{ words.whichBuildingHow }}</p>
        <button type="button" class="button chosen" @click="choosing = 'grid'">
          {{ nameOf(place) || words.chooseBuilding }}
        </button>
      </div>

      <div v-if="!simple" class="field">
        <label for="address">{{ words.where }}</label>
        <input id="address" v-model="fields.address" class="input" v-bind="ReportCaseLimits.address" :placeholder="words.whereHow">
        <button type="button" class="button chosen" @click="choosing = 'place'">{{ fields.point ? words.placeMarked : words.markPlace }}</button>
      </div>

      <div v-if="!isSettled" class="field">
        <label v-if="!fields.anonymous" class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ words.confidential }}<small v-if="fields.confidential" class="soft">{{ words.confidentialHow }}</small></span></label>
        <label v-if="!simple || fields.anonymous" class="tick"><input v-model="fields.anonymous" type="checkbox"><span>{{ words.anonymous }}<small v-if="fields.anonymous" class="soft">{{ words.anonymousHow }}</small></span></label>
      </div>

      <div class="last"><button class="button main" :disabled="unready > 0">{{ words.report }}</button></div>
    </form>
    <p v-if="!id && may('resident')" class="choice"><a class="button plain" href="/near">{{ words.whatIsNear }}</a><a class="button plain" href="/volunteers">{{ words.volunteers }}</a></p>
    <Sheet :model-value="!!choosing" :title="titles[choosing ?? 'category']" @update:model-value="choosing = null">
      <MarkPlace v-if="choosing === 'place'" :point="fields.point" :grid="grid" @marked="mark" />
      <Finder v-else :items="items" :label="words.search" @chosen="choose" />
    </Sheet>
  </Frame>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-6);
}
.kinds {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr 1fr;
}
.kinds .button {
  width: 100%;
  padding: var(--gap-2);
  font-weight: 500;
  line-height: 1.3;
}
.kinds .more {
  border-style: dashed;
  background: none;
  color: var(--river);
}
.kinds input:checked + .button {
  border-color: var(--river);
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 650;
}
.kinds input:focus-visible + .button {
  outline: 3px solid var(--river);
  outline-offset: 2px;
}
.chosen {
  justify-content: space-between;
  width: 100%;
  font-weight: 400;
}
.chosen::after {
  content: '›';
}
.last {
  position: sticky;
  bottom: calc(3.75rem + env(safe-area-inset-bottom));
  margin: 0 calc(-1 * var(--gap-4));
  padding: var(--gap-3) var(--gap-4);
  background: linear-gradient(transparent, var(--ground) 0.75rem);
}
.last .button {
  width: 100%;
  min-height: 3.25rem;
  font-size: var(--size-l);
}
</style>
