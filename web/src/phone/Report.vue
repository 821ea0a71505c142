<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { CodeRequestLimits, ReportCaseLimits } from '../api/lengths'
import type { ReportCase } from '../api/types'
import { caseTitle } from '../district/title'
import { draft } from '../forms/legacyDraft'
import { preloadComponent } from '../lib/preload'
import Photos from '../media/Photos.vue'
import { filesInProgress } from '../media/progress'
import { entries, enqueue } from '../outbox/outbox'
import type { HomeDraft } from '../place/ownHome'
import { fieldsOf, gridIn, nowhere, ownGrids, pointOf, withDoubt, type Home, type Place } from '../place/place'
import PlaceField from '../place/PlaceField.vue'
import { prefilled } from '../place/prefill'
import { navigate, id } from '../router/router'
import { account, categories, isOffered, hasRole, refreshReferenceData } from '../session/session'
import Emergency from '../ui/Emergency.vue'
import { usePageClass } from '../ui/pageClass'
import Sheet from '../ui/Sheet.vue'
import { likelyCategories } from '../words/likely'
import { nameOf, words } from '../words/words'
import Frame from './Frame.vue'
import { ERRAND } from './home/errand'

const OFFERED = 3
const VISIBLE_KINDS = ['E', 'C']

const Finder = preloadComponent(() => import('../ui/Finder.vue'))
const Warning = preloadComponent(() => import('../danger/Warning.vue'))
const ComplaintField = preloadComponent(() => import('../case/complaint/ComplaintField.vue'))
const Recorder = defineAsyncComponent(() => import('../media/voice/Recorder.vue'))
const SimilarReports = defineAsyncComponent(() => import('../case/SimilarReports.vue'))
const OwnHome = defineAsyncComponent(() => import('../place/OwnHome.vue'))
const PlaceFromWords = defineAsyncComponent(() => import('../place/PlaceFromWords.vue'))
const Position = defineAsyncComponent(() => import('../place/Position.vue'))
const Identify = defineAsyncComponent(() => import('../signin/guest/Identify.vue'))

interface Fields extends HomeDraft {
  category: string | null
  joined: boolean
  danger: boolean
  complaint: boolean
  accused: ReportCase['accused_role']
  confidential: boolean
  anonymous: boolean
  forOther: boolean
  theirPhone: string
  settled: boolean
  confirmed: boolean
  /** What the code at a doorway has filled in. */
  scanned?: { grid: string; address: string }
}
/** A correction has an address and a draft of its own. */
const form = draft<Fields>(
  ['report', id.value].filter(Boolean).join(' '),
  {
    ...nowhere(),
    text: '',
    filledHome: null,
    category: null,
    joined: false,
    danger: false,
    complaint: false,
    accused: null,
    confidential: false,
    anonymous: false,
    forOther: false,
    theirPhone: '',
    settled: false,
    confirmed: false,
  },
  ['evidence', 'after', 'sounds'],
)
const { fields, shots } = form
Object.assign(fields.value, prefilled())
// The last step must open even if the network is gone by then.
if (!account.value) Promise.all([refreshReferenceData(), import('../signin/guest/Identify.vue')]).catch(() => {})

/** 长辈模式 asks for a photo and a sentence; the centre finds the rest. */
const simple = 'elder' in document.documentElement.dataset
const isChoosing = ref(false)
const isIdentifying = ref(false)
const named = ref<readonly Home[]>([])
const fault = ref('')
const isWarned = ref(false)

const kinds = computed(() => categories.value.filter(kind => kind.parent && isOffered(kind)))
const chosen = computed(() => kinds.value.find(({ code }) => code === fields.value.category))
/** What was chosen without a network may have been closed since; without a category the centre finds one. */
const isClosed = computed(() => !!fields.value.category && kinds.value.length > 0 && !chosen.value)
const likely = (text: string) => likelyCategories(text, kinds.value)
/** What fits the text comes first, then the categories of one's own last reports. */
const offered = computed(() => {
  const used = entries.value.map(({ body }) => body.category)
  const known = [chosen.value?.code, ...likely(fields.value.text), ...used, ...kinds.value.map(({ code }) => code)]
  return [...new Set(known)].flatMap(code => kinds.value.filter(kind => kind.code === code)).slice(0, OFFERED)
})
const place = computed({ get: (): Place => fields.value, set: chosen => void Object.assign(fields.value, chosen) })
const isSpoken = computed(() => shots.value.sounds!.length > 0)
const isBegun = computed(() => !!fields.value.text || shots.value.evidence!.length > 0 || isSpoken.value)
/** A resident's report that says nothing of its place goes to the grid of their home. */
const hasHome = computed(() => !ownGrids().length && !!account.value?.community && !fields.value.forOther)
// Where one's phone is says nothing about somebody else's matter.
watch(
  () => fields.value.forOther,
  isOn => isOn && fields.value.locatedAt && Object.assign(fields.value, { point: null, locatedAt: null }),
)
const mayFillHome = computed(
  () => hasHome.value && hasRole('resident') && !id.value && !fields.value.confidential && !fields.value.anonymous,
)
// A flat that was filled in would give away a reporter who then asks for secrecy.
watch(mayFillHome, isAllowed => {
  const { home, filledHome } = fields.value
  if (!isAllowed && home && home.code === filledHome)
    Object.assign(fields.value, { grid: null, home: null, filledHome: null })
})
// So would the doorway that they scanned, which is also wrong for any other building.
watch(
  () => {
    const { scanned, grid, confidential, anonymous } = fields.value
    return grid !== scanned?.grid || confidential || anonymous
  },
  isDropped => isDropped && fields.value.address === fields.value.scanned?.address && (fields.value.address = ''),
)
const maySettle = computed(() => hasRole('grid_worker') && chosen.value?.small)
/** The tick stays for another category that can be settled, and counts for no other. */
const isSettled = computed(() => fields.value.settled && !!maySettle.value)
/** Photos show what was mended in public, before and after. */
const showsBoth = computed(() => isSettled.value && !!chosen.value?.photos)

/** A grid worker shows what can be seen, unless it is urgent: the system would refuse the report otherwise. */
const needsPicture = computed(
  () =>
    hasRole('grid_worker') &&
    !isSettled.value &&
    !fields.value.danger &&
    VISIBLE_KINDS.includes(chosen.value?.kind ?? '') &&
    chosen.value?.urgency !== 'U' &&
    !shots.value.evidence!.length,
)

const items = computed(() => [
  { key: '', name: words.unsure, hint: '' },
  ...kinds.value.map(kind => ({
    key: kind.code,
    name: nameOf(kind),
    hint: nameOf(categories.value.find(({ code }) => code === kind.parent)),
  })),
])

function choose({ key }: { key: string }) {
  fields.value.category = key || null
  isChoosing.value = false
}

/** Whoever joins another report keeps what they have written or photographed. */
const joined = () => (isBegun.value ? (fields.value.joined = true) : form.clear())

// Whoever asks for secrecy in words may not see the box. It can be unticked again.
const asksForSecrecy = computed(() =>
  words.secrecyPhrases.some(phrase => fields.value.text.toLowerCase().includes(phrase)),
)
watch([asksForSecrecy, () => fields.value.complaint], asks => asks.includes(true) && (fields.value.confidential = true))

const isPlaced = computed(() => !!(hasHome.value || ownGrids().length || place.value.grid || pointOf(place.value)))
/** An emergency is sent without a place: the outbox finds it a grid if the system does not. */
const isDanger = computed(() => fields.value.danger || isWarned.value)
const placeHint = computed(() => {
  if (isDanger.value && !isPlaced.value) return words.placeIfKnown
  return hasHome.value && !pointOf(place.value) && !named.value.length ? words.nearHome : ''
})

const missing = (): string => {
  const { text, danger, confirmed } = fields.value
  const needsNoWords = isSettled.value
    ? showsBoth.value
    : danger || isSpoken.value || (!!chosen.value && shots.value.evidence!.length > 0)
  if (!text.trim() && !needsNoWords) return simple || isSettled.value ? words.needsWords : words.needsWordsOrCategory
  if (needsPicture.value) return words.needsPicture
  if (showsBoth.value && !(shots.value.evidence!.length && shots.value.after!.length)) return words.needsPhotos
  if (isSettled.value && !confirmed) return words.needsAgreement
  return isPlaced.value || isDanger.value || shots.value.evidence!.length ? '' : words.needsPlace
}

const lacksPlace = computed(() => fault.value === words.needsPlace)
watch(missing, still => fault.value && (fault.value = still))

/** The numbers would open behind the button that sticks to the bottom. */
const showNumbers = () => nextTick(() => document.querySelector('.emergency')?.scrollIntoView({ block: 'center' }))

async function submit() {
  fault.value = missing()
  if (fault.value) return nextTick(() => document.getElementById(lacksPlace.value ? 'place' : 'text')?.focus())
  if (account.value) await send()
  else isIdentifying.value = true
}

async function send() {
  const { category, danger, complaint, accused, forOther, theirPhone } = fields.value
  const text = fields.value.text.trim() + (forOther ? words.forOtherNote(theirPhone.trim()) : '')
  const common = { ...fieldsOf(place.value), text, category: isClosed.value ? null : category }
  // The system would take the reporter's own home.
  if (forOther && isDanger.value && !isPlaced.value) common.address = withDoubt(common.address)
  const { after } = shots.value
  const evidence = [...shots.value.evidence!, ...shots.value.sounds!]
  const secrecy = fields.value.anonymous
    ? { anonymous: true, confidential: true }
    : fields.value.confidential && { confidential: true }
  const submission = { title: caseTitle(common.text, common.category), times: { occurred_at: Date.now() }, draft: form }
  if (isSettled.value)
    await enqueue({
      ...submission,
      kind: 'settle',
      path: '/cases/on-the-spot',
      body: { ...common, category: common.category!, confirmed: true },
      shots: { before: evidence, after: after! },
    })
  else
    await enqueue({
      ...submission,
      kind: 'report',
      path: '/cases',
      body: {
        ...common,
        ...(danger && { danger }),
        ...(complaint && { complaint, accused_role: accused ?? null }),
        ...secrecy,
        channel: 'app',
      },
      shots: { evidence },
    })
  navigate('/records')
}

/** Browsers do not scroll to a field that is partly visible, even if the sticky button covers the rest. */
const uncover = ({ target }: Event) => (target as Element).scrollIntoView({ block: 'nearest' })

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame :back="account ? '' : '/'">
    <slot />
    <form novalidate @submit.prevent="submit">
      <h1>{{ fields.category === ERRAND ? words.whichErrand : words.whatIsIt }}</h1>
      <div v-if="fields.joined && !id" class="card" role="status">
        <p>{{ words.joinedDraft }}</p>
        <button type="button" class="button" @click="form.clear">{{ words.clearDraft }}</button>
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
          :aria-describedby="fault && !lacksPlace ? 'fault' : undefined"
          :aria-invalid="!!fault && !lacksPlace"
          @click="uncover"
          @input="uncover"
        />
        <p v-if="fault && !lacksPlace" id="fault" class="fault" role="alert">{{ fault }}</p>
        <Warning v-if="!fields.danger" :text="fields.text" @warns="isWarned = $event" />
        <p v-if="asksForSecrecy && fields.confidential && !isSettled" class="soft" role="status">{{ words.keptSecret }}</p>
        <ComplaintField v-if="!isSettled" v-model="fields.complaint" v-model:accused="fields.accused" class="complaint" :text="fields.text" />
      </div>

      <Recorder v-model="shots.sounds!" />
      <Photos v-model="shots.evidence!" :label="showsBoth ? words.before : words.takePhoto" video compact />

      <fieldset v-if="!simple && !fields.complaint" class="field">
        <legend>{{ words.category }}</legend>
        <div class="kinds">
          <label v-for="kind in offered" :key="kind.code">
            <input v-model="fields.category" class="unseen" type="radio" name="category" :value="kind.code">
            <span class="button">{{ nameOf(kind) }}</span>
          </label>
          <button type="button" class="button more" @click="isChoosing = true">{{ words.moreCategories }}</button>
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

      <div v-if="!isSettled" class="field">
        <label class="tick"><input v-model="fields.danger" type="checkbox" @change="showNumbers"><span>{{ words.danger }}</span></label>
        <Emergency v-if="fields.danger" :reason="words.dangerFirst" />
      </div>

      <SimilarReports v-if="account && !id && !isSettled && !fields.complaint" :category="fields.category" :point="pointOf(place)" :grid="gridIn(place)" :text="fields.text" @joined="joined" />

      <PlaceField v-model="place" :simple="simple" :hint="placeHint">
        <p v-if="lacksPlace" class="fault" role="alert">{{ fault }}</p>
        <PlaceFromWords v-model="place" :text="fields.text" :near="account?.grid ?? null" @named="named = $event" />
        <OwnHome v-if="mayFillHome" :named="named" :draft="fields" @changed="Object.assign(fields, $event)" />
        <Position v-if="!fields.forOther" v-model="place" :begun="isBegun" :corrected="!!id" />
      </PlaceField>

      <div v-if="!isSettled" class="field">
        <label v-if="!simple && !hasRole('grid_worker')" class="tick"><input v-model="fields.forOther" type="checkbox"><span>{{ words.forOther }}</span></label>
        <template v-if="fields.forOther">
          <label for="their-phone">{{ words.theirPhone }}</label>
          <input id="their-phone" v-model="fields.theirPhone" class="input" type="tel" autocomplete="off" v-bind="CodeRequestLimits.phone">
        </template>
        <label v-if="!fields.anonymous && !fields.complaint" class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ words.confidential }}<small v-if="fields.confidential" class="soft">{{ words.confidentialHow }}</small><small v-else-if="asksForSecrecy" class="fault">{{ words.notConfidential }}</small></span></label>
        <label v-if="!simple || fields.anonymous" class="tick"><input v-model="fields.anonymous" type="checkbox"><span>{{ words.anonymous }}<small v-if="fields.anonymous" class="soft">{{ words.anonymousHow }}</small></span></label>
      </div>

      <div class="last"><button class="button main" :disabled="filesInProgress > 0">{{ words.report }}</button></div>
    </form>
    <Sheet v-model="isChoosing" :title="words.category"><Finder :items="items" :label="words.search" :hint="words.categoryHow" :likely="likely" @chosen="choose" /></Sheet>
    <Sheet v-if="!account" v-model="isIdentifying" :title="words.lastStep"><Identify :anonymous="fields.anonymous" :send="send" /></Sheet>
  </Frame>
</template>

<style scoped>
/* Voice and photo have to stay above the button of a small phone. */
.field .complaint {
  margin-bottom: calc(-1 * var(--gap-4));
}
form {
  display: grid;
  gap: var(--gap-6);
}
.kinds {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fit, minmax(max(6rem, 40%), 1fr));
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
.last {
  position: sticky;
  bottom: calc(min(3.75rem, 64px) + env(safe-area-inset-bottom));
  margin: 0 calc(-1 * var(--gap-4));
  padding: var(--gap-3) var(--gap-4);
  background: linear-gradient(transparent, var(--ground) 0.75rem);
}
/* Somebody who is not signed in has no tabs below the form. */
main:last-child .last {
  bottom: env(safe-area-inset-bottom);
}
.last .button {
  width: 100%;
  min-height: 3.25rem;
  font-size: var(--size-l);
}
</style>
