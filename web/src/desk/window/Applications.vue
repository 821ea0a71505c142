<script setup lang="ts">
import { computed, defineAsyncComponent, watch } from 'vue'
import { errorMessage } from '../../api/action'
import { TakeApplicationLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { emptyPerson, resolvePerson } from '../../care/casePerson'
import CasePersonField from '../../care/CasePersonField.vue'
import { useHouseholdMembers } from '../../care/residents'
import ApplicationCards from '../../case/application/ApplicationCards.vue'
import PaperFields from '../../case/application/PaperFields.vue'
import { minimumAge, t } from '../../case/application/words'
import { nameOfCode, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { upload } from '../../outbox/delivery'
import { consumePrefill } from '../../place/prefill'
import { navigate } from '../../router/router'
import { toPlaceItems } from '../../pickers/placeItems'
import { account } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'

// Takes an application (一口受理). The open ones stand beside the form, for people who come back with a paper.

const HouseholdMatters = defineAsyncComponent(() => import('../../care/history/HouseholdMatters.vue'))

const EarlierDecisions = defineAsyncComponent(() => import('../../case/application/EarlierDecisions.vue'))

void readNames()
const catalogue = useQuery(() => '/catalogue')
const openQuery = useQuery(() => '/applications')
const round = useQuery(() => '/round').data
const form = useForm({
  draft: 'application',
  tabOnly: true,
  initial: {
    applicant: { ...emptyPerson(), ...consumePrefill() },
    grid: account.value?.community ?? '',
    item: '',
    received: [] as string[],
    text: '',
    errand: '',
  },
  files: ['evidence'],
})
const { values, files } = form

const services = computed(() => catalogue.data.value?.items.filter(each => each.offered) ?? [])
const service = computed(() => services.value.find(each => each.code === values.item))
const received = computed(() => service.value?.papers.filter(each => values.received.includes(each)) ?? [])
const isIncomplete = computed(() => received.value.length < (service.value?.papers.length ?? 0))
const household = computed(() => (values.applicant.isUnregistered ? null : values.applicant.household))
const members = useHouseholdMembers(() => household.value).people
const ageWarning = computed(() => {
  const applicant = members.value.find(each => each.person_id === values.applicant.person)
  const minimum = minimumAge(service.value?.eligibility ?? '')
  return applicant && applicant.age < minimum ? t.tooYoung(applicant.age, minimum) : ''
})
const grids = computed(() =>
  toPlaceItems({ within: account.value?.community }).map(({ key, name }) => ({ value: key, label: name })),
)
const errands = computed(
  () =>
    round.value?.items.filter(
      each =>
        each.errand && each.state === 'open' && !each.lapsed && household.value && each.household === household.value,
    ) ?? [],
)
const openApplications = computed(() => openQuery.data.value?.items ?? [])
const isRepeat = computed(
  () =>
    !!household.value &&
    openApplications.value.some(each => each.household === household.value && each.name === service.value?.name),
)
watch(household, (_, previous) => {
  if (previous) values.errand = ''
})

async function take() {
  const { errand } = values
  const { case_id, state } = await form.post('/applications', {
    item: values.item,
    applicant: await resolvePerson(values.applicant, form.post),
    ...(household.value ? { household: household.value } : { grid: values.grid }),
    received: received.value,
    evidence: await Promise.all(files.evidence.map(file => upload(file, file.bytes))),
    text: values.text,
    errand: errand || null,
  })
  // The application stands even if these fail, and an error here would invite a second one.
  await Promise.allSettled([
    form.post('/window/contacts', { settled: state === 'closed' }),
    errand && form.post(url('/round/{commitment_id}/submission', { commitment_id: errand }), { office: t.atWindow }),
  ])
  navigate(`/cases/${case_id}`)
}
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title" :rail-label="t.open" narrow wide-rail>
      <template #meta>{{ t.how }}</template>
      <AppForm :form="form" :action="take" :submit-label="isIncomplete ? t.takeIncomplete : t.take">
        <CasePersonField v-model="values.applicant" :label="t.applicant" />
        <EarlierDecisions
          v-if="household && values.applicant.person"
          :applicant="values.applicant.person"
          :service="values.item"
        />
        <SelectField
          v-if="values.applicant.isUnregistered"
          v-model="values.grid"
          name="grid"
          :label="t.grid"
          :options="grids"
          required
        />
        <CheckboxField
          v-for="each in errands"
          :key="each.commitment_id"
          :model-value="values.errand === each.commitment_id"
          :label="t.viaErrand(each.about)"
          @update:model-value="values.errand = $event ? each.commitment_id : ''"
        />
        <SelectField
          v-model="values.item"
          name="item"
          :label="t.service"
          :options="services.map(each => ({ value: each.code, label: each.name }))"
          required
        >
          <option value="" disabled>{{ t.choose }}</option>
        </SelectField>
        <ErrorMessage v-if="catalogue.error.value" :error="errorMessage(catalogue.error.value)" />
        <template v-if="service">
          <div>
            <p>{{ service.eligibility }}</p>
            <p class="soft">
              {{
                service.certificate_text
                  ? t.issuedAtOnce
                  : t.decidedBy(nameOfCode(service.department), service.working_days)
              }}
              {{ service.is_example ? t.example : '' }}
            </p>
            <p v-if="ageWarning" class="fault" role="alert">{{ ageWarning }}</p>
            <p v-if="isRepeat" class="fault" role="status">{{ t.alreadyOpen }}</p>
          </div>
          <PaperFields v-model="values.received" v-model:files="files.evidence" :papers="service.papers" />
          <TextField
            v-model="values.text"
            name="text"
            :label="t.remark"
            rows="2"
            v-bind="TakeApplicationLimits.text"
            optional
          />
        </template>
      </AppForm>
      <template #rail>
        <HouseholdMatters v-if="household" :key="household" :household="household" />
        <PageSection v-else :heading="t.open">
          <Listing :query="openQuery" :empty="!openApplications.length" :empty-text="t.noneOpen">
            <ApplicationCards :items="openApplications" />
          </Listing>
        </PageSection>
      </template>
    </PageLayout>
  </Frame>
</template>
