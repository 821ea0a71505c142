<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { NoteCallerLimits, PhoneNumberLimits, RecordQuestionLimits, ReportCaseLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { t as callWords } from '../../case/calls/words'
import ComplaintField from '../../case/complaint/ComplaintField.vue'
import DangerQuestion from '../../case/danger/DangerQuestion.vue'
import { selectableCategories } from '../../district/categories'
import { usesPart } from '../../district/district'
import { placeLabel } from '../../district/placeLabel'
import { toCategoryItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { toOptionList } from '../../forms/field'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import type { JoiningDraft } from '../../incident/incidents'
import { filesInProgress } from '../../media/progress'
import { emptyPlace, findPlace, resolvePoint } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import { consumePrefill, navigateWithPrefill } from '../../place/prefill'
import { account, hasRole } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { t as valueWords } from '../../steps/values/words'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { likelyCategories } from '../../words/likely'
import { nameOf, words } from '../../words/words'
import { caller, findOrCreateCaller, clearCaller } from '../calls/caller'
import Frame from '../Frame.vue'
import {
  emptyMatter,
  canSettle,
  HOUSEHOLD_KINDS,
  isSettled,
  createsCase,
  lastReceipt,
  submitMatter,
  type Visitor,
} from './matter'
import { useMatterGrid } from './matterGrid'
import { usePhoneLookup } from './phoneLookup'
import { t } from './words'

const SentApplications = defineAsyncComponent(() => import('../../case/application/SentApplications.vue'))

const ResidentPicker = defineAsyncComponent(() => import('../../care/ResidentPicker.vue'))
const HouseholdCommitments = defineAsyncComponent(() => import('./HouseholdCommitments.vue'))
const SimilarReports = defineAsyncComponent(() => import('../../case/SimilarReports.vue'))
const ActiveIncidents = defineAsyncComponent(() => import('../../incident/ActiveIncidents.vue'))
const Photos = defineAsyncComponent(() => import('../../media/Photos.vue'))
const Receipt = defineAsyncComponent(() => import('./Receipt.vue'))
const DistrictPhones = defineAsyncComponent(() => import('../../district/DistrictPhones.vue'))
const CallResults = defineAsyncComponent(() => import('../calls/CallResults.vue'))
const PlaceSuggestions = defineAsyncComponent(() => import('../../place/PlaceSuggestions.vue'))
const QuestionResults = defineAsyncComponent(() => import('../calls/QuestionResults.vue'))
const SuggestedAnswers = defineAsyncComponent(() => import('./SuggestedAnswers.vue'))
const CasePlaceFinder = defineAsyncComponent(() => import('../../place/CasePlaceFinder.vue'))
const PaperActions = defineAsyncComponent(() => import('./PaperActions.vue'))

// The service counter (一口受理): one form for every visit or call. The caller's phone number is never stored.

const isClerk = hasRole('clerk')
/** A clerk reports only within her community. */
const ownCommunity = isClerk && !hasRole('hotline') ? account.value?.community : null
const form = useForm({ draft: isClerk ? 'window' : 'call', initial: emptyMatter(), files: ['evidence'] })
const { values, files } = form
const homes = isClerk ? useQuery(() => '/round/homes', { skipRefreshAll: true }).data : null
const codeDeliveryQuery = useQuery(() => '/sessions/code-delivery', { canWait: true })
const { phoneOwner, lookedUpPhone, onPhoneChange, waitForLookup, clearLookup } = usePhoneLookup(form)
const questionResults = ref<InstanceType<typeof QuestionResults>>()
const sendButton = ref<HTMLButtonElement>()

const channelOptions = computed(() =>
  ['counter', 'phone'].map(value => ({ value, label: valueWords.values.channel![value]! })),
)
const kindOptions = computed(() =>
  toOptionList(t.kinds)
    .filter(({ value }) => isClerk || !HOUSEHOLD_KINDS.includes(String(value)))
    .filter(({ value }) => value !== 'help' || usesPart('care')),
)
const isCase = computed(() => createsCase(values))
const isReport = computed(() => isCase.value && values.kind === 'report')
const submitLabel = computed(() => (isReport.value ? callWords.save : t.save))
const isAnonymous = computed(() => isCase.value && values.anonymous)
const home = computed(() => homes?.value?.items.find(({ code }) => code === values.household))
const showsPhoneField = computed(() => !values.household && !isAnonymous.value)
const registeredOwner = computed(() => (phoneOwner.value && phoneOwner.value !== 'several' ? phoneOwner.value : null))
const describePhoneOwner = computed(() =>
  codeDeliveryQuery.data.value?.by_phone === false ? callWords.onRecordWithoutCodes : callWords.onRecord,
)
/** Whether the caller is the resident to whom the phone number is registered. */
const isOwnerCalling = computed(() => showsPhoneField.value && !!registeredOwner.value && !caller.value.isOther)
const callersGrid = computed(() => {
  if (isAnonymous.value) return null
  const residentsGrid = isOwnerCalling.value ? registeredOwner.value!.grid : null
  return home.value?.grid ?? residentsGrid ?? null
})
const { grid, fallbackGrid, mentionedPlaces, findMentionedPlaces } = useMatterGrid(values, callersGrid)
const categoryOptions = computed(() => toCategoryItems(selectableCategories.value))

/** Select a household. It also becomes the matter's place, unless the clerk has chosen another. */
function chooseHome(code: string | null) {
  const { place, household } = values
  const chosen = homes?.value?.items.find(each => each.code === code)
  values.household = code
  const hasOtherPlace = place.grid && place.home?.code !== household
  if (hasOtherPlace) return
  const homePlace = chosen?.building
    ? { grid: chosen.building, home: { code: chosen.code, name_zh: chosen.name_zh, name_en: chosen.name_en } }
    : {}
  values.place = { ...emptyPlace(), address: place.address, ...homePlace }
}

/** Select a visitor who was chosen in the register. They replace the draft's visitor, but its text is kept. */
async function chooseVisitor({ household, person, building }: Visitor) {
  await form.loaded
  if (building) values.place = { ...emptyPlace(), address: values.place.address, grid: building }
  if (!household) return
  chooseHome(household)
  // The picker clears the person when the household changes.
  await nextTick()
  if (person) values.person = person
}
void chooseVisitor(consumePrefill())
// The household's address is known only once the homes have loaded.
watch(home, (chosen, before) => {
  if (chosen && !before && !values.place.grid) chooseHome(chosen.code)
})

const openApplications = () =>
  navigateWithPrefill('/desk/applications', { household: values.household, person: values.person })
const applyIncident = ({ category, ...rest }: JoiningDraft) =>
  Object.assign(values, rest, { kind: 'report', settled: false, category: category ? [category] : [] })
const applyAnswer = (answer: string) => Object.assign(values, { kind: 'question', settled: true, answer })

async function getCallerId(): Promise<string | null> {
  const { phone, name, isOther } = caller.value
  if (values.household) return values.person
  return phone.trim() ? findOrCreateCaller(isOther ? null : phoneOwner.value, phone, name.trim(), form.post) : null
}

function findInputError(): string {
  const { household, person, kind } = values
  const lacksPerson = household ? !person : HOUSEHOLD_KINDS.includes(kind)
  if (lacksPerson) return t.needsWho
  const hasNameOnly = showsPhoneField.value && caller.value.name.trim() && !caller.value.phone.trim()
  if (hasNameOnly) return t.nameWithoutPhone
  return files.evidence.length && !isCase.value ? t.photosNeedCase : ''
}

function startNextMatter() {
  const { channel } = values
  form.reset()
  clearCaller()
  values.channel = channel
  clearLookup()
  void nextTick(() => document.getElementById('phone')?.focus())
}

async function submit() {
  lastReceipt.value = null
  await waitForLookup()
  if (isCase.value && !values.place.grid) await findMentionedPlaces()
  form.error = findInputError()
  if (form.error) {
    void nextTick(() => document.querySelector('.form-error')?.scrollIntoView({ block: 'center' }))
    return false
  }
  lastReceipt.value = await submitMatter(form, grid.value, getCallerId)
  startNextMatter()
  return true
}
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title" :rail-label="t.beside" narrow wide-rail>
      <template #meta>{{ t.how }}</template>
      <template v-if="isClerk" #buttons>
        <a class="button" href="/disputes/new">{{ words.recordDispute }}</a>
        <button v-if="usesPart('applications')" type="button" class="button" @click="openApplications">
          {{ t.applications }}
        </button>
      </template>
      <AppForm id="matter" :form="form" :action="submit">
        <ActiveIncidents
          :place="isClerk ? account?.community : null"
          :draft="{ ...values, category: values.category[0] ?? null }"
          @changed="applyIncident"
        />
        <div v-if="lastReceipt" class="done wrap">
          <p role="status">
            <strong v-if="values.text || values.household || caller.phone">{{ t.previous }}</strong>
            {{ lastReceipt.case ? callWords.done(lastReceipt.case.number) : t.taken
            }}{{ lastReceipt.isSecret ? t.keptSecret : '' }}
            {{ lastReceipt.case?.incident_id ? t.joinedIncident : '' }}
            <a v-if="lastReceipt.case" :href="`/cases/${lastReceipt.case.case_id}`">{{ callWords.see }}</a>
          </p>
          <Receipt :receipt="lastReceipt" />
        </div>
        <DangerQuestion
          v-if="lastReceipt?.case?.certain === false"
          :key="lastReceipt.case.case_id"
          :of="lastReceipt.case.case_id"
          for-caller
        />
        <p v-else-if="lastReceipt?.case?.danger" class="fault" role="alert">{{ callWords.dangerHeard }}</p>
        <template v-if="isClerk">
          <ChoiceField v-model="values.channel" :label="callWords.channel" :options="channelOptions" />
          <div class="visitor">
            <ResidentPicker
              v-model="values.person"
              :household="values.household"
              :label="t.who"
              @update:household="chooseHome"
            />
          </div>
          <div v-if="values.household">
            <button type="button" class="button plain" @click="chooseHome(null)">{{ t.noHousehold }}</button>
          </div>
        </template>
        <div v-if="showsPhoneField" class="pair">
          <TextField
            id="phone"
            v-model="caller.phone"
            name="phone"
            :label="callWords.phone"
            optional
            type="tel"
            v-bind="PhoneNumberLimits.phone"
            aria-describedby="phone-how"
            @input="onPhoneChange"
            @change="onPhoneChange"
          >
            <p id="phone-how" class="soft" role="status">
              {{ registeredOwner ? describePhoneOwner(registeredOwner.name) : callWords.phoneHow }}
            </p>
          </TextField>
          <div>
            <CheckboxField
              v-if="registeredOwner"
              v-model="caller.isOther"
              :label="callWords.isOther"
              :hint="callWords.isOtherHow"
            />
            <TextField
              v-if="!isOwnerCalling"
              id="name"
              v-model="caller.name"
              name="name"
              :label="callWords.name"
              optional
              :hint="phoneOwner === 'several' ? callWords.nameOfSeveral : callWords.nameHow"
              v-bind="NoteCallerLimits.name"
            />
          </div>
        </div>
        <ChoiceField v-model="values.kind" :label="t.kind" :options="kindOptions" :hint="t.next[values.kind]" />
        <TextField
          id="text"
          v-model="values.text"
          name="text"
          :label="values.kind === 'report' ? callWords.text : t.text"
          :hint="callWords.textHow"
          rows="3"
          v-bind="ReportCaseLimits.text"
          :required="!(isCase && values.danger)"
        />
        <div v-if="isCase || files.evidence.length" class="photos">
          <Photos v-model="files.evidence" :label="t.addPhotos" video compact />
        </div>
        <CheckboxField
          v-if="canSettle(values)"
          v-model="values.settled"
          :label="values.kind === 'question' ? t.answeredNow : t.settled"
        />
        <template v-if="isSettled(values) && values.kind === 'question'">
          <TextField
            id="answer"
            v-model="values.answer"
            name="answer"
            :label="t.answer"
            rows="3"
            v-bind="RecordQuestionLimits.answer"
            :required="!values.household"
          />
          <CheckboxField v-model="values.shared" :label="t.share" :hint="t.shareHow" />
        </template>
        <template v-if="isCase">
          <CheckboxField v-model="values.danger" :label="callWords.danger" :hint="callWords.dangerHow" />
          <div class="pair">
            <CheckboxField v-model="values.anonymous" :label="callWords.anonymous" :hint="callWords.anonymousHow" />
            <ComplaintField v-model="values.complaint" v-model:accused="values.accused" :text="values.text" />
            <CheckboxField
              v-if="!values.anonymous && !values.complaint"
              v-model="values.confidential"
              :label="callWords.confidential"
              :hint="callWords.confidentialHow"
            />
          </div>
          <div class="pair">
            <PlaceField
              v-model="values.place"
              :name="values.place.grid ? placeLabel(values.place.grid) : t.choosePlace"
            >
              <template #finder="{ choose }">
                <CasePlaceFinder :within="ownCommunity" with-buildings @chosen="choose" />
              </template>
              <p v-if="!grid" class="soft">{{ ownCommunity ? t.placeIsCommunity : t.placeIsUnknown }}</p>
              <p v-if="fallbackGrid" class="home" aria-live="polite">
                <strong>{{ callWords.homeUsed(nameOf(findPlace(fallbackGrid))) }}</strong>
                {{ callWords.homeUsedHow }}
              </p>
              <PlaceSuggestions
                v-model="values.place"
                :text="values.text"
                :near="callersGrid"
                @named="mentionedPlaces = $event"
              />
            </PlaceField>
            <FormField v-if="isReport" id="category" :label="callWords.category" optional :hint="callWords.categoryHow">
              <PickField
                id="category"
                v-model="values.category"
                :label="callWords.category"
                :items="categoryOptions"
                :likely="typed => likelyCategories(typed, selectableCategories)"
              />
            </FormField>
          </div>
        </template>
      </AppForm>
      <template #rail>
        <SuggestedAnswers v-if="values.text" :text="values.text" @chosen="applyAnswer" />
        <HouseholdCommitments v-if="isClerk" :household="home?.code ?? null" />
        <div v-if="isReport" class="similar">
          <SimilarReports
            :category="values.category[0] ?? null"
            :point="resolvePoint(values.place)"
            :grid="grid"
            :text="values.text"
          />
          <p class="soft how">{{ callWords.nearbyHow }}</p>
        </div>
        <PageSection v-if="lookedUpPhone && showsPhoneField" :heading="callWords.earlier">
          <CallResults
            :key="lookedUpPhone"
            :search="lookedUpPhone"
            :empty-text="questionResults?.hasResults ? '' : callWords.noneEarlier"
          />
          <QuestionResults ref="questionResults" :search="lookedUpPhone" />
          <p class="soft">
            {{ isClerk ? callWords.askHotline : callWords.askCentre }}
            <DistrictPhones v-if="isClerk" />
          </p>
        </PageSection>
        <SentApplications v-if="isClerk" />
        <PaperActions v-if="isClerk" />
      </template>
      <template #bar>
        <ActionBar :label="t.title">
          <!-- Leaving the phone's field changes the page, so the focus moves only once the click is complete. -->
          <button
            ref="sendButton"
            form="matter"
            class="button main"
            :disabled="form.busy || filesInProgress > 0"
            @mousedown.prevent
            @mouseup="sendButton?.focus()"
          >
            {{ form.busy ? callWords.saving : submitLabel }}
          </button>
        </ActionBar>
      </template>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.page-layout :deep(.page-rail h2),
.page-layout :deep(.page-rail h3) {
  font-size: var(--size-m);
}
/* Hide the hint once there are similar reports. */
.similar :deep(.card) + .how {
  display: none;
}
/* Reserves space for the lazily loaded picker. */
.visitor {
  min-height: calc(1.6em + var(--gap-2) + var(--touch));
}
/* The same for the photos' button. */
.photos {
  min-height: var(--touch);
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
