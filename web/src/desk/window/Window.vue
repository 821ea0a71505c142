<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, shallowRef } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { isFinal } from '../../api/call'
import { NoteCallerLimits, PhoneNumberLimits, RecordQuestionLimits, ReportCaseLimits } from '../../api/lengths'
import type { PlaceView } from '../../api/types'
import Person from '../../care/Person.vue'
import { t as ofCalls } from '../../case/calls/words'
import ComplaintField from '../../case/complaint/ComplaintField.vue'
import DangerQuestion from '../../case/danger/DangerQuestion.vue'
import { draft } from '../../forms/legacyDraft'
import { storedHomes } from '../../place/offlineLedger'
import { gridIn, gridOf, nowhere, placeOf, pointOf } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import { categories, isOffered, hasRole } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { t as ofForms } from '../../steps/words'
import { likelyCategories } from '../../words/likely'
import { nameOf } from '../../words/words'
import { caller, callerOf, hangUp, holderOf, type Holder } from '../calls/caller'
import Questions from '../calls/Questions.vue'
import Frame from '../Frame.vue'
import Answers from './Answers.vue'
import FromPaper from './FromPaper.vue'
import {
  blank,
  canSettle,
  FOR_HOUSEHOLDS,
  forgetPending,
  isSettled,
  makesCase,
  lastTaken as taken,
  takeMatter,
} from './matter'
import { t } from './words'

/** 一口受理: one form for whatever somebody comes or calls with. Their phone is never kept on this device. */
const isClerk = hasRole('clerk')
const form = draft(isClerk ? 'window' : 'call', blank(), [])
const { fields } = form
const homes = isClerk ? read(() => '/round/homes', { isPushed: true, stored: storedHomes }).answer : null
const codes = read(() => '/sessions/code-delivery', { canWait: true })
const holder = ref<Holder>(null)
const sending = useAction()
const questions = ref<InstanceType<typeof Questions>>()
const faultLine = ref<HTMLElement>()
const sendButton = ref<HTMLButtonElement>()

const kinds = computed(() => Object.keys(t.kinds).filter(each => isClerk || !FOR_HOUSEHOLDS.includes(each)))
const isCase = computed(() => makesCase(fields.value))
const isReport = computed(() => isCase.value && fields.value.kind === 'report')
const isAnonymous = computed(() => isCase.value && fields.value.anonymous)
const home = computed(() => homes?.value?.items.find(({ code }) => code === fields.value.household))
const asksPhone = computed(() => !fields.value.household && !isAnonymous.value)
const resident = computed(() => (holder.value && holder.value !== 'several' ? holder.value : null))
const onRecord = computed(() =>
  codes.answer.value?.by_phone === false ? ofCalls.onRecordWithoutCodes : ofCalls.onRecord,
)
const isResident = computed(() => asksPhone.value && !!resident.value && !caller.value.isOther)
const Household = defineAsyncComponent(() => import('./Household.vue'))
const SimilarReports = defineAsyncComponent(() => import('../../case/SimilarReports.vue'))
const Receipt = defineAsyncComponent(() => import('./Receipt.vue'))
const DistrictPhones = defineAsyncComponent(() => import('../../district/DistrictPhones.vue'))
const Found = defineAsyncComponent(() => import('../calls/Found.vue'))
const PlaceFromWords = defineAsyncComponent(() => import('../../place/PlaceFromWords.vue'))
const named = shallowRef<readonly PlaceView[]>([])
const namedGrids = computed(() => [...new Set(named.value.map(gridOf))])
const callersGrid = computed(() =>
  isAnonymous.value ? null : (home.value?.grid ?? (isResident.value ? resident.value!.grid : null) ?? null),
)
/** The grid of the caller's home, while it stands in for a place that is neither chosen nor named. */
const homeGrid = computed(() => {
  const isElsewhere = named.value.length > 0 && !namedGrids.value.includes(callersGrid.value)
  return gridIn(fields.value.place) || isElsewhere ? null : callersGrid.value
})
const grid = computed(
  () => gridIn(fields.value.place) ?? homeGrid.value ?? (namedGrids.value.length === 1 ? namedGrids.value[0]! : null),
)
const offeredKinds = computed(() => categories.value.filter(each => each.parent && isOffered(each)))
const offered = computed(() =>
  offeredKinds.value.map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: nameOf(categories.value.find(({ code }) => code === each.parent)),
  })),
)

/** A matter is at the visitor's home, unless the clerk has said where it is. */
function chooseHome(code: string | null) {
  const { place, household } = fields.value
  const chosen = homes?.value?.items.find(each => each.code === code)
  fields.value.household = code
  if (place.grid && place.home?.code !== household) return
  const at = chosen?.building
    ? { grid: chosen.building, home: { code: chosen.code, name_zh: chosen.name_zh, name_en: chosen.name_en } }
    : {}
  fields.value.place = { ...nowhere(), address: place.address, ...at }
}

let lookingUp = Promise.resolve()
/** The phone whose earlier calls are shown. */
const known = ref('')
function lookUp() {
  const { phone } = caller.value
  holder.value = null
  known.value = sending.error = ''
  if (!phone.trim()) return
  lookingUp = holderOf(phone).then(
    found => {
      if (phone === caller.value.phone) [holder.value, known.value] = [found, phone]
    },
    error => {
      if (phone === caller.value.phone) sending.error = errorMessage(error)
    },
  )
}
lookUp()

/** A mobile number is looked up at its last digit, any other when its field is left. */
function changePhone({ type }: Event) {
  const { phone } = caller.value
  if (phone && (type === 'input' ? !/^1\d{10}$/.test(phone.replace(/[\s-]/g, '')) : phone === known.value)) return
  caller.value.isOther = false
  lookUp()
}

const useAnswer = (answer: string) => Object.assign(fields.value, { kind: 'question', settled: true, answer })

async function idOf(key: string): Promise<string | null> {
  const { phone, name, isOther } = caller.value
  if (fields.value.household) return fields.value.person
  return phone.trim() ? callerOf(isOther ? null : holder.value, phone, name.trim(), key) : null
}

/** A quick clerk submits before the form has looked the words up. */
async function findNamed() {
  const { placesNamed } = await import('../../place/named')
  const { text, place } = fields.value
  named.value = await placesNamed({ text, address: place.address, near: callersGrid.value })
}

function lacking(): string {
  const { household, person, kind } = fields.value
  if (household ? !person : FOR_HOUSEHOLDS.includes(kind)) return t.needsWho
  if (asksPhone.value && caller.value.name.trim() && !caller.value.phone.trim()) return t.nameWithoutPhone
  return isCase.value && !grid.value ? t.needsPlace : ''
}

const submit = () =>
  sending.run(
    async () => {
      taken.value = null
      await lookingUp
      if (isCase.value && !fields.value.place.grid) await findNamed()
      sending.error = lacking()
      if (sending.error) return void nextTick(() => faultLine.value?.scrollIntoView({ block: 'nearest' }))
      const { channel } = fields.value
      taken.value = await takeMatter(fields.value, { typed: caller.value, idOf }, grid.value)
      form.clear()
      hangUp()
      fields.value.channel = channel
      known.value = ''
      holder.value = null
      void nextTick(() => document.getElementById('phone')?.focus())
    },
    error => isFinal(error) && forgetPending(),
  )
</script>

<template>
  <Frame :title="t.title" class="unprinted">
    <article class="page">
      <header>
        <h2>{{ t.title }}</h2>
        <p class="soft">{{ t.how }}</p>
      </header>
      <form @submit.prevent="submit">
        <div v-if="taken" class="done wrap">
          <p role="status"><strong v-if="fields.text || fields.household || caller.phone">{{ t.previous }}</strong>{{ taken.case ? ofCalls.done(taken.case.number) : t.taken }}{{ taken.isSecret ? t.keptSecret : '' }} <a v-if="taken.case" :href="`/cases/${taken.case.case_id}`">{{ ofCalls.see }}</a></p>
          <Receipt :taken="taken" />
        </div>
        <DangerQuestion v-if="taken?.case?.certain === false" :key="taken.case.case_id" :of="taken.case.case_id" for-caller />
        <p v-else-if="taken?.case?.danger" class="fault" role="alert">{{ ofCalls.dangerHeard }}</p>
        <template v-if="isClerk">
          <fieldset>
            <legend class="label">{{ ofCalls.channel }}</legend>
            <div class="choice">
              <label v-for="each in ['counter', 'phone']" :key="each"><input v-model="fields.channel" class="unseen" type="radio" name="channel" :value="each"><span class="button">{{ ofForms.values.channel![each] }}</span></label>
            </div>
          </fieldset>
          <Person v-model="fields.person" :household="fields.household" :label="t.who" @update:household="chooseHome" />
          <div v-if="fields.household"><button type="button" class="button plain" @click="chooseHome(null)">{{ t.noHousehold }}</button></div>
        </template>
        <div v-if="asksPhone" class="pair">
          <div class="field">
            <label for="phone">{{ ofCalls.phone }} <small class="soft">{{ ofForms.optional }}</small></label>
            <input id="phone" v-model="caller.phone" class="input" :readonly="sending.busy" type="tel" v-bind="PhoneNumberLimits.phone" autocomplete="off" aria-describedby="phone-how" @input="changePhone" @change="changePhone">
            <p id="phone-how" class="soft" role="status">{{ resident ? onRecord(resident.name) : ofCalls.phoneHow }}</p>
          </div>
          <div>
            <label v-if="resident" class="tick"><input v-model="caller.isOther" type="checkbox"><span>{{ ofCalls.isOther }}<small class="soft">{{ ofCalls.isOtherHow }}</small></span></label>
            <div v-if="!isResident" class="field">
              <label for="name">{{ ofCalls.name }} <small class="soft">{{ ofForms.optional }}</small></label>
              <input id="name" v-model="caller.name" class="input" :readonly="sending.busy" v-bind="NoteCallerLimits.name" autocomplete="off" aria-describedby="name-how">
              <p id="name-how" class="soft">{{ holder === 'several' ? ofCalls.nameOfSeveral : ofCalls.nameHow }}</p>
            </div>
          </div>
        </div>
        <fieldset class="field">
          <legend>{{ t.kind }}</legend>
          <div class="wrap">
            <label v-for="code in kinds" :key="code"><input v-model="fields.kind" class="unseen" type="radio" name="kind" :value="code"><span class="button">{{ t.kinds[code] }}</span></label>
          </div>
          <p class="soft">{{ t.next[fields.kind] }}</p>
        </fieldset>
        <div class="field">
          <label for="text">{{ fields.kind === 'report' ? ofCalls.text : t.text }}</label>
          <textarea id="text" v-model="fields.text" class="input" :readonly="sending.busy" rows="3" v-bind="ReportCaseLimits.text" :required="!(isCase && fields.danger)" aria-describedby="text-how" />
          <p id="text-how" class="soft">{{ ofCalls.textHow }}</p>
        </div>
        <label v-if="canSettle(fields)" class="tick"><input v-model="fields.settled" type="checkbox"><span>{{ fields.kind === 'question' ? t.answeredNow : t.settled }}</span></label>
        <template v-if="isSettled(fields) && fields.kind === 'question'">
          <div class="field">
            <label for="answer">{{ t.answer }}</label>
            <textarea id="answer" v-model="fields.answer" class="input" :readonly="sending.busy" rows="3" v-bind="RecordQuestionLimits.answer" :required="!fields.household" />
          </div>
          <label class="tick"><input v-model="fields.shared" type="checkbox"><span>{{ t.share }}<small class="soft">{{ t.shareHow }}</small></span></label>
        </template>
        <template v-if="isCase">
          <label class="tick"><input v-model="fields.danger" type="checkbox"><span>{{ ofCalls.danger }}<small class="soft">{{ ofCalls.dangerHow }}</small></span></label>
          <div class="pair">
            <label class="tick"><input v-model="fields.anonymous" type="checkbox"><span>{{ ofCalls.anonymous }}<small class="soft">{{ ofCalls.anonymousHow }}</small></span></label>
            <ComplaintField v-model="fields.complaint" v-model:accused="fields.accused" :text="fields.text" />
            <label v-if="!fields.anonymous && !fields.complaint" class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ ofCalls.confidential }}<small class="soft">{{ ofCalls.confidentialHow }}</small></span></label>
          </div>
          <div class="pair">
            <PlaceField v-model="fields.place">
              <p v-if="homeGrid" class="home" aria-live="polite"><strong>{{ ofCalls.homeUsed(nameOf(placeOf(homeGrid))) }}</strong> {{ ofCalls.homeUsedHow }}</p>
              <PlaceFromWords v-model="fields.place" :text="fields.text" :near="callersGrid" @named="named = $event" />
            </PlaceField>
            <div v-if="isReport" class="field">
              <label for="category">{{ ofCalls.category }} <small class="soft">{{ ofForms.optional }}</small></label>
              <PickField id="category" v-model="fields.category" :label="ofCalls.category" :items="offered" :likely="typed => likelyCategories(typed, offeredKinds)" />
              <p class="soft">{{ ofCalls.categoryHow }}</p>
            </div>
          </div>
        </template>
        <!-- Leaving the phone's field changes the page's height, so the focus moves only once the click is complete. -->
        <div><button ref="sendButton" class="button main" :disabled="sending.busy" @mousedown.prevent @mouseup="sendButton?.focus()">{{ sending.busy ? ofCalls.saving : isReport ? ofCalls.save : t.save }}</button></div>
        <p v-if="sending.error" ref="faultLine" class="fault" role="alert">{{ sending.error }}</p>
      </form>
      <aside class="beside">
        <Answers :text="fields.text" @chosen="useAnswer" />
        <template v-if="isReport">
          <SimilarReports :category="fields.category[0] ?? null" :point="pointOf(fields.place)" :grid="grid" :text="fields.text" />
          <p class="soft how">{{ ofCalls.nearbyHow }}</p>
        </template>
        <template v-if="known && asksPhone">
          <section>
            <h3>{{ ofCalls.earlier }}</h3>
            <Found :key="known" :search="known" :nothing="questions?.hasFound ? '' : ofCalls.noneEarlier" />
          </section>
          <Questions ref="questions" :search="known" />
          <p class="soft">{{ isClerk ? ofCalls.askHotline : ofCalls.askCentre }} <DistrictPhones v-if="isClerk" /></p>
        </template>
        <Household v-if="isClerk" :household="home?.code ?? null" />
      </aside>
      <FromPaper v-if="isClerk" />
    </article>
  </Frame>
</template>

<style scoped>
.beside {
  display: grid;
  gap: var(--gap-6);
  grid-template-columns: minmax(0, 1fr);
}
.beside :deep(h2) {
  font-size: var(--size-l);
}
/* The explanation makes room for what is found. */
.beside :deep(.card) + .how {
  display: none;
}
@media (max-width: 59.99rem) {
  .page {
    padding-top: var(--gap-4);
  }
}
.pair {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
}
@media (min-width: 60rem) {
  .pair {
    grid-template-columns: 1fr 1fr;
  }
}
.home,
.done {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
}
.done {
  align-items: center;
  justify-content: space-between;
}
</style>
