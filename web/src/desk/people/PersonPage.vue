<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { refreshAll, useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { HomeDetails, PersonView } from '../../api/types'
import CareTags from '../../care/facts/CareTags.vue'
import { useHistory } from '../../care/history/history'
import OpenMatters from '../../care/history/OpenMatters.vue'
import Timeline from '../../care/history/Timeline.vue'
import RegisterLink from '../../district/RegisterLink.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { localized } from '../../words/words'
import PhoneHistory from '../phones/PhoneHistory.vue'
import Carers from './Carers.vue'
import CorrectionForm from './CorrectionForm.vue'
import DataExportForm from './DataExportForm.vue'
import DataRequestAnswer from './DataRequestAnswer.vue'
import DataRequestForm from './DataRequestForm.vue'
import { useDataRequests } from './dataRequests'
import DeathForm from './DeathForm.vue'
import FormCard from './FormCard.vue'
import LoggedNote from './LoggedNote.vue'
import Looks from './Looks.vue'
import MoveForm from './MoveForm.vue'
import PersonDetails from './PersonDetails.vue'
import PersonFacts from './PersonFacts.vue'
import PersonLog from './PersonLog.vue'
import { canEditRegister, canSeeFacts, findPlaceAbove } from './register'
import SignOutForm from './SignOutForm.vue'
import WindowButton from './WindowButton.vue'
import WindowCodeForm from './WindowCodeForm.vue'
import { t } from './words'

/** A resident's page: their matters and history, their record and the actions on it, and who has looked. */
const props = defineProps<{ person: PersonView; details: HomeDetails }>()
const emit = defineEmits<{ changed: []; gone: [message: string] }>()

const FORMS = {
  correct: CorrectionForm,
  move: MoveForm,
  death: DeathForm,
  handOut: DataExportForm,
  dataRequest: DataRequestForm,
  signOut: SignOutForm,
  windowCode: WindowCodeForm,
}
const openForm = ref<keyof typeof FORMS>()
const notice = ref('')
watch(openForm, form => {
  if (form) notice.value = ''
})

const subject = { person_id: props.person.person_id }
const isCarer = props.details.is_carer
const historyQuery = isCarer ? useHistory(subject) : undefined
const history = historyQuery?.data
const reveals = useQuery(() => url('/people/{person_id}/reveals', subject))
const requests = useDataRequests()
const ownRequests = computed(() => requests.value.filter(each => each.person_id === subject.person_id))

const member = computed(() => props.details.members?.find(each => each.person_id === subject.person_id))
const housemates = computed(() => props.details.members?.filter(each => each !== member.value) ?? [])
const homeName = computed(() => localized(findPlaceAbove(props.details, 'household')?.name ?? props.person.home))
const summary = computed(() => {
  const { died_on, household, relation, born_in } = props.person
  if (died_on || !household) return [died_on ? t.died : t.away]
  const age = member.value?.age
  return [t.relations[relation ?? ''], age == null ? t.born(born_in) : t.age(age), homeName.value]
})

const onLeft = (message: string) => emit('gone', message)

function onDone(message: string, isDeleted = false) {
  if (isDeleted) return emit('gone', t.isDeleted)
  notice.value = message
  openForm.value = undefined
  refreshAll()
  emit('changed')
}
</script>

<template>
  <PageLayout :heading="(member ?? person).name" :rail-label="t.aboutPerson">
    <template #meta>
      <span class="wrap">
        <MetaLine :parts="summary" />
        <CareTags :needs="member?.needs" />
      </span>
    </template>
    <template v-if="isCarer && person.household && !openForm" #buttons>
      <WindowButton :visitor="{ household: person.household, person: person.person_id }" />
    </template>
    <p v-if="notice" class="register-notice" role="status">{{ notice }}</p>
    <FormCard v-if="openForm" :key="openForm">
      <component
        :is="FORMS[openForm]"
        :person="person"
        v-on="openForm === 'move' ? { left: onLeft } : {}"
        @done="onDone"
        @cancel="openForm = undefined"
      />
    </FormCard>
    <template v-else>
      <FormCard v-for="each in ownRequests" :key="each.request_id + each.state">
        <DataRequestAnswer :request="each" @answered="onDone" />
      </FormCard>
    </template>
    <OpenMatters v-if="historyQuery" :query="historyQuery" />
    <PageSection :heading="t.onRecord">
      <template v-if="isCarer" #end><LoggedNote /></template>
      <PersonDetails
        :person="person"
        :full-name="isCarer ? member?.name : undefined"
        :home="homeName"
        @revealed="reveals.refresh"
      />
    </PageSection>
    <PageSection v-if="canSeeFacts()" :heading="t.fields.facts!">
      <PersonFacts :person="person" @revealed="reveals.refresh" @changed="emit('changed')" />
    </PageSection>
    <PhoneHistory :person="person" />
    <Timeline v-if="history" :subject="subject" :first="history" />
    <PersonLog :person="person" />

    <template #rail>
      <PageSection v-if="canEditRegister()" class="unprinted" :heading="t.changes">
        <div class="rail-buttons">
          <button type="button" class="button" @click="openForm = 'correct'">{{ t.correct }}</button>
          <button v-if="!person.died_on" type="button" class="button" @click="openForm = 'move'">
            {{ t.moveOut }}
          </button>
          <button type="button" class="button" @click="openForm = 'death'">
            {{ person.died_on ? t.undoDeath : t.recordDeath }}
          </button>
        </div>
      </PageSection>
      <PageSection v-if="canEditRegister() || !person.died_on" class="unprinted" :heading="t.forPerson">
        <div class="rail-buttons">
          <button v-if="!person.died_on" type="button" class="button wide" @click="openForm = 'windowCode'">
            {{ t.windowCode }}
          </button>
          <template v-if="canEditRegister()">
            <button type="button" class="button wide" @click="openForm = 'handOut'">{{ t.handOut }}</button>
            <button type="button" class="button wide" @click="openForm = 'dataRequest'">{{ t.noteRequest }}</button>
            <button v-if="!person.died_on" type="button" class="button wide" @click="openForm = 'signOut'">
              {{ t.signOut }}
            </button>
          </template>
        </div>
      </PageSection>
      <PageSection v-if="housemates.length" :heading="t.housemates">
        <dl class="rail-facts">
          <template v-for="each in housemates" :key="each.person_id">
            <dt>{{ t.relations[each.relation ?? ''] }}</dt>
            <dd>
              <RegisterLink :person="each.person_id">{{ each.name }}</RegisterLink>
            </dd>
          </template>
        </dl>
      </PageSection>
      <Carers :details="details" :person-id="person.person_id" />
      <Looks :looks="reveals.data.value?.items ?? []" with-fields />
    </template>
  </PageLayout>
</template>
