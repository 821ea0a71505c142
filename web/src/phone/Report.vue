<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { CodeRequestLimits, ReportCaseLimits } from '../api/lengths'
import type { ReportCase } from '../api/types'
import { selectableCategories } from '../district/categories'
import AppForm from '../forms/AppForm.vue'
import CheckboxField from '../forms/CheckboxField.vue'
import { FieldErrors, useForm } from '../forms/form'
import FormField from '../forms/FormField.vue'
import TextField from '../forms/TextField.vue'
import { preloadComponent } from '../lib/preload'
import Photos from '../media/Photos.vue'
import type { HomeDraft } from '../place/ownHome'
import {
  toRequestFields,
  resolveGrid,
  emptyPlace,
  ownGrids,
  resolvePoint,
  markAsGuessed,
  type Home,
  type Place,
} from '../place/place'
import PlaceField from '../place/PlaceField.vue'
import { consumePrefill } from '../place/prefill'
import { navigate, id } from '../router/router'
import { account, hasRole, refreshReferenceData } from '../session/session'
import { isElder } from '../ui/elder'
import Emergency from '../ui/Emergency.vue'
import { usePageClass } from '../ui/pageClass'
import PrivacyLink from '../ui/PrivacyLink.vue'
import Sheet from '../ui/Sheet.vue'
import { nameOf, words } from '../words/words'
import CategoryLine from './CategoryLine.vue'
import Frame from './Frame.vue'

// The form in which residents, guests and grid workers report a problem.

/** Kinds of category whose problems can be photographed: events and components. */
const PHOTOGRAPHABLE_KINDS = ['E', 'C']

const DangerWarning = preloadComponent(() => import('../danger/DangerWarning.vue'))
const ComplaintField = preloadComponent(() => import('../case/complaint/ComplaintField.vue'))
const ActiveIncidents = defineAsyncComponent(() => import('../incident/ActiveIncidents.vue'))
const Recorder = defineAsyncComponent(() => import('../media/voice/Recorder.vue'))
const SimilarReports = defineAsyncComponent(() => import('../case/SimilarReports.vue'))
const OwnHome = defineAsyncComponent(() => import('../place/OwnHome.vue'))
const PlaceSuggestions = defineAsyncComponent(() => import('../place/PlaceSuggestions.vue'))
const PhonePosition = defineAsyncComponent(() => import('../place/PhonePosition.vue'))
const ContactStep = defineAsyncComponent(() => import('../signin/guest/ContactStep.vue'))

interface ReportValues extends HomeDraft {
  category: string | null
  incident: string | null
  /** The reporter joined a similar report instead of sending this one. */
  joined: boolean
  danger: boolean
  complaint: boolean
  accused: ReportCase['accused_role']
  confidential: boolean
  anonymous: boolean
  /** The report is made for somebody else, whose number is `theirPhone`. */
  forOther: boolean
  theirPhone: string
  /** The grid worker solved the problem on the spot. */
  settled: boolean
  /** The resident agrees that it is settled. */
  confirmed: boolean
  /** The place that was prefilled by a doorway's QR code. */
  scanned?: { grid: string; address: string }
}
const initial: ReportValues = {
  ...emptyPlace(),
  text: '',
  filledHome: null,
  category: null,
  incident: null,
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
}
// A correction has its own URL and its own draft.
const form = useForm({
  draft: id.value ? `report ${id.value}` : 'report',
  initial,
  files: ['evidence', 'after', 'sounds'],
})
const { values, files } = form
const update = (changes: Partial<ReportValues>) => Object.assign(values, changes)
update(consumePrefill())
// The contact step must open even if the network is gone by then.
if (!account.value) Promise.all([refreshReferenceData(), import('../signin/guest/ContactStep.vue')]).catch(() => {})

const recorder = ref<{ pickFile(): void; attachLabel: string }>()
const isContactStepOpen = ref(false)
/** What to do about the dangers that the text names. */
const advice = ref('')
const isDanger = computed(() => values.danger || !!advice.value)
const hasPhoto = computed(() => files.evidence.length > 0)
const hasRecording = computed(() => files.sounds.length > 0)
const hasContent = computed(() => !!values.text || hasPhoto.value || hasRecording.value)

const category = computed(() => selectableCategories.value.find(({ code }) => code === values.category))
/** A category that was chosen offline may have been closed since. The report is then sent without one. */
const isCategoryClosed = computed(() => !!values.category && selectableCategories.value.length > 0 && !category.value)
const isErrand = computed(() => category.value?.traits?.purposes?.includes('errand'))
const maySettle = computed(() => hasRole('grid_worker') && !!category.value?.small)
const isSettled = computed(() => values.settled && maySettle.value)
const needsBeforeAndAfter = computed(() => isSettled.value && !!category.value?.photos)
/** The server refuses a grid worker's report of a visible problem without a photo, unless it is urgent. */
const needsPhoto = computed(() => {
  const isUrgent = values.danger || category.value?.urgency === 'U'
  return (
    hasRole('grid_worker') && PHOTOGRAPHABLE_KINDS.includes(category.value?.kind ?? '') && !isSettled.value && !isUrgent
  )
})

const isSecret = computed(() => values.confidential || values.anonymous)
const textAsksForSecrecy = computed(() => words.secrecyPhrases.some(each => values.text.toLowerCase().includes(each)))
// The box is ticked for the reporter, who can untick it again.
watch([textAsksForSecrecy, () => values.complaint], reasons => {
  if (reasons.includes(true)) values.confidential = true
})

const place = computed<Place>({ get: () => values, set: update })
const placesInText = ref<readonly Home[]>([])
/** A resident's report without a place goes to the grid where they live. */
const defaultsToHome = computed(() => !ownGrids().length && !!account.value?.community && !values.forOther)
const hasPlace = computed(() => !!(defaultsToHome.value || ownGrids().length || values.grid || resolvePoint(values)))
/** Whether the resident's home may be prefilled as the place. A correction, which has an `id`, keeps its own. */
const mayFillHome = computed(() => defaultsToHome.value && hasRole('resident') && !id.value && !isSecret.value)
const mayKeepDoorway = computed(() => values.grid === values.scanned?.grid && !isSecret.value)
const placeHint = computed(() => {
  if (isDanger.value && !hasPlace.value) return words.placeIfKnown
  return defaultsToHome.value && !resolvePoint(values) && !placesInText.value.length ? words.nearHome : ''
})
// A prefilled flat would identify a reporter who then asks for secrecy.
watch(mayFillHome, isAllowed => {
  if (!isAllowed && values.home?.code === values.filledHome) update({ grid: null, home: null, filledHome: null })
})
// So would a scanned doorway, which is also wrong for any other building.
watch(mayKeepDoorway, isAllowed => {
  if (!isAllowed && values.address === values.scanned?.address) values.address = ''
})
// The phone's position says nothing about somebody else's problem.
watch(
  () => values.forOther,
  forOther => {
    if (forOther && values.locatedAt) update({ point: null, locatedAt: null })
  },
)

function contentError(): string {
  const hasText = !!values.text.trim()
  if (isSettled.value) {
    if (!needsBeforeAndAfter.value && !hasText) return words.needsWords
    if (needsBeforeAndAfter.value && !(hasPhoto.value && files.after.length)) return words.needsPhotos
    return values.confirmed ? '' : words.needsAgreement
  }
  const isDescribed = hasText || values.danger || hasRecording.value || (category.value && hasPhoto.value)
  if (!isDescribed) return isElder.value ? words.needsWords : words.needsWordsOrCategory
  return needsPhoto.value && !hasPhoto.value ? words.needsPicture : ''
}

/** Return the errors by field. A photo may carry the place, and for an emergency the outbox guesses it. */
function validate(): Record<string, string> | null {
  if (contentError()) return { text: contentError() }
  return hasPlace.value || isDanger.value || hasPhoto.value ? null : { place: words.needsPlace }
}
// An error can be resolved in another field, for example by adding a photo.
watch(validate, errors => {
  if (Object.values(form.fieldErrors).some(Boolean)) form.fieldErrors = errors ?? {}
})

/** Send the report. A signed-out visitor gets the contact step first; returning false keeps the draft. */
function submit() {
  const errors = validate()
  if (errors) throw new FieldErrors(errors)
  if (account.value) return send()
  isContactStepOpen.value = true
  return false
}

async function send() {
  const { danger, complaint, accused, anonymous, forOther, theirPhone, incident } = values
  const text = values.text.trim() + (forOther ? words.forOtherNote(theirPhone.trim()) : '')
  const common = { ...toRequestFields(values), text, category: isCategoryClosed.value ? null : values.category }
  // The server will fall back on the reporter's own home.
  if (forOther && isDanger.value && !hasPlace.value) common.address = markAsGuessed(common.address)
  const evidence = [...files.evidence, ...files.sounds]
  const submission = { title: text || nameOf(category.value) || words.unclassified, times: { occurred_at: Date.now() } }
  if (isSettled.value)
    await form.enqueue({
      ...submission,
      kind: 'settle',
      path: '/cases/on-the-spot',
      body: { ...common, category: common.category!, confirmed: true },
      shots: { before: evidence, after: files.after },
    })
  else
    await form.enqueue({
      ...submission,
      kind: 'report',
      path: '/cases',
      body: {
        ...common,
        ...(incident && { incident }),
        ...(danger && { danger }),
        ...(complaint && { complaint, accused_role: accused ?? null }),
        ...(anonymous && { anonymous }),
        ...(isSecret.value && { confidential: true }),
        channel: 'app',
      },
      shots: { evidence },
    })
  navigate('/records')
}

/** Joining a similar report keeps any text and files as a draft. */
function onJoined() {
  if (hasContent.value) values.joined = true
  else form.reset()
}

/** The emergency numbers would otherwise appear behind the sticky button. */
const scrollToNumbers = () => nextTick(() => document.querySelector('.emergency')?.scrollIntoView({ block: 'center' }))

/** Browsers do not scroll to a field that is partly visible, even if the sticky button covers the rest. */
const scrollToField = ({ target }: Event) => (target as Element).scrollIntoView({ block: 'nearest' })

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame :back="account ? '' : '/'">
    <slot />
    <AppForm :form="form" :action="submit" :submit-label="words.report" class="report">
      <h1>{{ isErrand ? words.whichErrand : words.whatIsIt }}</h1>
      <ActiveIncidents
        :place="resolveGrid(place) ?? (defaultsToHome ? account?.grid : null)"
        :draft="values"
        @changed="update"
      />
      <div v-if="values.joined && !id" class="card" role="status">
        <p>{{ words.joinedDraft }}</p>
        <button type="button" class="button" @click="form.reset()">{{ words.clearDraft }}</button>
      </div>

      <TextField
        id="text"
        v-model="values.text"
        name="text"
        :label="words.inWords"
        hide-label
        rows="3"
        v-bind="ReportCaseLimits.text"
        :placeholder="words.inWordsHow"
        @click="scrollToField"
        @input="scrollToField"
      />
      <DangerWarning :quiet="values.danger" :text="values.text" @warns="advice = $event" />
      <p v-if="textAsksForSecrecy && values.confidential && !isSettled" class="soft" role="status">
        {{ words.keptSecret }}
      </p>

      <div class="pair media">
        <Photos v-model="files.evidence" :label="needsBeforeAndAfter ? words.before : words.takePhoto" video inline />
        <Recorder ref="recorder" v-model="files.sounds" inline />
      </div>

      <FormField name="place" label="">
        <PlaceField v-model="place" :simple="isElder" :hint="placeHint" compact>
          <PlaceSuggestions
            v-model="place"
            :text="values.text"
            :near="account?.grid ?? null"
            @named="placesInText = $event"
          />
          <PhonePosition v-if="!values.forOther" v-model="place" :is-started="hasContent" :is-correction="!!id" />
          <OwnHome v-if="mayFillHome" :places-in-text="placesInText" :draft="values" @changed="update" />
        </PlaceField>
      </FormField>

      <div v-if="!isSettled">
        <div class="pair">
          <CheckboxField
            v-if="values.anonymous || values.complaint"
            :model-value="true"
            :label="words.confidential"
            disabled
          />
          <CheckboxField v-else v-model="values.confidential" :label="words.confidential" />
          <CheckboxField v-if="!isElder || values.anonymous" v-model="values.anonymous" :label="words.anonymous" />
        </div>
        <div aria-live="polite">
          <p v-if="values.anonymous" class="soft">{{ words.anonymousHow }}</p>
          <p v-else-if="values.confidential && !values.complaint" class="soft">{{ words.confidentialHow }}</p>
          <p v-else-if="textAsksForSecrecy && !values.confidential" class="fault">{{ words.notConfidential }}</p>
        </div>
        <div class="pair">
          <CheckboxField v-model="values.danger" :label="words.danger" @change="scrollToNumbers" />
          <ComplaintField
            v-model="values.complaint"
            v-model:accused="values.accused"
            :class="{ 'full-row': values.complaint }"
            :text="values.text"
          />
        </div>
        <Emergency v-if="values.danger" :advice="advice" :reason="words.dangerFirst" />
      </div>

      <template v-if="!isElder && !values.complaint">
        <CategoryLine v-model="values.category" :options="selectableCategories" :text="values.text" />
        <p v-if="isCategoryClosed" class="soft" role="status">{{ words.categoryClosed }}</p>
      </template>
      <CheckboxField v-if="maySettle" v-model="values.settled" :label="words.settled" />
      <Photos v-if="needsBeforeAndAfter" v-model="files.after" :label="words.after" compact />
      <CheckboxField v-if="isSettled" v-model="values.confirmed" :label="words.residentAgrees" />

      <SimilarReports
        v-if="account && !id && !isSettled && !values.complaint && !values.incident"
        :category="values.category"
        :point="resolvePoint(place)"
        :grid="resolveGrid(place)"
        :text="values.text"
        @joined="onJoined"
      />

      <div class="pair">
        <CheckboxField v-if="!isElder && !hasRole('grid_worker')" v-model="values.forOther" :label="words.forOther" />
        <a v-if="hasRole('grid_worker')" class="button plain" href="/disputes/new">{{ words.recordDispute }}</a>
        <button v-if="recorder?.attachLabel" type="button" class="button plain" @click="recorder.pickFile()">
          {{ recorder.attachLabel }}
        </button>
      </div>
      <TextField
        v-if="values.forOther"
        id="their-phone"
        v-model="values.theirPhone"
        :label="words.theirPhone"
        type="tel"
        :maxlength="CodeRequestLimits.phone.maxlength"
      />
      <PrivacyLink />
    </AppForm>
    <Sheet v-if="!account" v-model="isContactStepOpen" :title="words.lastStep">
      <ContactStep :anonymous="values.anonymous" :send="send" />
    </Sheet>
  </Frame>
</template>

<style scoped>
.report {
  gap: var(--gap-2);
}
/* Two columns, or one with a large font. */
.pair {
  display: grid;
  gap: 0 var(--gap-2);
  grid-template-columns: repeat(auto-fill, minmax(min(100%, max(9.5rem, 40%)), 1fr));
  line-height: 1.3;
}
.media {
  grid-auto-flow: dense;
  gap: var(--gap-2);
}
.full-row {
  grid-column: 1 / -1;
}
.report > :deep(.form-buttons) {
  position: sticky;
  bottom: calc(min(3.6rem, 64px) + env(safe-area-inset-bottom));
  padding: var(--gap-2) 0;
  background: var(--ground);
  font-size: var(--size-l);
}
/* There are no tabs below the form before signing in. */
main:last-child .report > :deep(.form-buttons) {
  bottom: env(safe-area-inset-bottom);
}
</style>
