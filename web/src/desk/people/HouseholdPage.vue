<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import type { HomeDetails, UpdateDetails } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import { useHistory } from '../../care/history/history'
import OpenMatters from '../../care/history/OpenMatters.vue'
import Timeline from '../../care/history/Timeline.vue'
import { t as kindWords } from '../../care/updates/kinds/words'
import { t as updates } from '../../care/updates/words'
import RegisterLink from '../../district/RegisterLink.vue'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { localized } from '../../words/words'
import Carers from './Carers.vue'
import FormCard from './FormCard.vue'
import LoggedNote from './LoggedNote.vue'
import Looks from './Looks.vue'
import Members from './Members.vue'
import PropertyUnits from './PropertyUnits.vue'
import { canEditRegister, findPlaceAbove } from './register'
import { useUnits } from './units'
import WindowButton from './WindowButton.vue'
import { t } from './words'

/** A household's page: its members, what is open and what has happened, and the changes of its register. */
const props = defineProps<{ details: HomeDetails }>()
const emit = defineEmits<{ changed: [] }>()

const NewResidentForm = defineAsyncComponent(() => import('./NewResidentForm.vue'))
const VacancyForm = defineAsyncComponent(() => import('./VacancyForm.vue'))
const HouseholdChangeForm = defineAsyncComponent(() => import('./HouseholdChangeForm.vue'))
const HouseholdChanges = defineAsyncComponent(() => import('./HouseholdChanges.vue'))

const above = (tier: string) => findPlaceAbove(props.details, tier)
const household = above('household')!.code
const building = above('building')
const isCarer = props.details.is_carer
const historyQuery = isCarer ? useHistory({ place: household }) : undefined
const history = historyQuery?.data
const units = useUnits(household)

const door = computed(() => props.details.doors?.[0])
const members = computed(() => props.details.members ?? [])
const movedIn = computed(() => members.value.flatMap(each => (!each.since_assumed && each.since) || []).sort()[0])
const occupancy = computed(() => {
  if (door.value?.is_vacant) return members.value.length ? t.vacantWith(members.value.length) : t.vacant
  return door.value?.tenure && facts.options.tenure[door.value.tenure]
})
const changeKinds = computed((): UpdateDetails['kind'][] => {
  if (!isCarer) return []
  return members.value.length ? ['household_move', 'sale', 'new_head', 'door_number'] : ['sale', 'door_number']
})
const openForm = ref<UpdateDetails['kind'] | 'register'>()
const notice = ref('')

function open(form: typeof openForm.value) {
  openForm.value = form
  notice.value = ''
}

function onChanged(message = '') {
  openForm.value = undefined
  notice.value = message
  refreshAll()
  emit('changed')
}

const marking = useAction()
function toggleVacancy() {
  const isVacant = !door.value?.is_vacant
  if (isVacant && members.value.length) return open('vacancy')
  void marking.run(async () => {
    await api.post('/homes/vacancy', { household, is_vacant: isVacant })
    onChanged()
  })
}
</script>

<template>
  <PageLayout :heading="localized(above('household')?.name)" :rail-label="t.aboutHome">
    <template #meta>
      <MetaLine :parts="[occupancy, localized(above('community')?.name), localized(above('grid')?.name)]" />
    </template>
    <template v-if="isCarer && !openForm" #buttons><WindowButton :visitor="{ household }" /></template>
    <p v-if="notice" class="register-notice" role="status">{{ notice }}</p>
    <FormCard v-if="openForm" :key="openForm">
      <NewResidentForm
        v-if="openForm === 'register'"
        :household="household"
        @added="onChanged()"
        @cancel="open(undefined)"
      />
      <VacancyForm
        v-else-if="openForm === 'vacancy'"
        :household="household"
        :residents="members.length"
        @changed="onChanged()"
        @cancel="open(undefined)"
      />
      <HouseholdChangeForm
        v-else
        :household="household"
        :kind="openForm"
        @done="onChanged(updates.entered)"
        @cancel="open(undefined)"
      />
    </FormCard>
    <PageSection :heading="t.members" :note="t.count(members.length)">
      <template v-if="isCarer && members.length" #end><LoggedNote /></template>
      <Members v-if="members.length" :members="members" :is-carer="isCarer" @revealed="emit('changed')" />
      <p v-else class="soft">{{ t.empty }}</p>
      <p v-if="!canEditRegister()" class="soft">{{ t.masked }}</p>
    </PageSection>
    <OpenMatters v-if="historyQuery" :query="historyQuery" :members="members" />
    <HouseholdChanges v-if="isCarer" :household="household" @changed="onChanged" />
    <Timeline v-if="history" :subject="{ place: household }" :first="history" :members="members" />

    <template #rail>
      <PageSection v-if="canEditRegister()" class="unprinted" :heading="t.changes">
        <div class="rail-buttons">
          <button type="button" class="button" @click="open('register')">{{ t.register }}</button>
          <button v-for="kind in changeKinds" :key="kind" type="button" class="button" @click="open(kind)">
            {{ kindWords.kinds[kind] }}
          </button>
          <button v-if="isCarer" type="button" class="button" :disabled="marking.busy" @click="toggleVacancy">
            {{ door?.is_vacant ? t.unmarkVacant : t.markVacant }}
          </button>
        </div>
        <ErrorMessage :error="marking.error" />
        <p v-if="members.length" class="soft">{{ t.changesHow }}</p>
      </PageSection>
      <PageSection :heading="t.home">
        <dl class="rail-facts">
          <dt>{{ t.buildings }}</dt>
          <dd>
            <RegisterLink :building="building?.code">{{ localized(building?.name) }}</RegisterLink>
          </dd>
          <PropertyUnits :units="units ?? []" :members="members" />
          <template v-if="movedIn">
            <dt>{{ t.movedIn }}</dt>
            <dd>{{ formatFullDate(movedIn) }}</dd>
          </template>
        </dl>
        <p v-if="units?.length === 0" class="soft">{{ t.noUnits }}</p>
      </PageSection>
      <Carers :details="details" />
      <Looks :looks="details.looks ?? []" />
    </template>
  </PageLayout>
</template>
