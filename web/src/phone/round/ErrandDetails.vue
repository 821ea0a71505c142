<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { HandInErrandLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { describeResident } from '../../care/residents'
import EndCommitment from '../../care/round/EndCommitment.vue'
import { todayPath } from '../../care/round/link'
import { t } from '../../care/round/words'
import ErrandApplications from '../../case/application/ErrandApplications.vue'
import RegisterLink from '../../district/RegisterLink.vue'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { unseenSince } from '../../outbox/unseen'
import { navigate } from '../../router/router'
import { formatDateTime } from '../../time/format'
import { localized, words } from '../../words/words'
import Frame from '../Frame.vue'
import { describeErrandState, toTerms, lastUnsentStep, type PartialErrand } from './errand'
import ErrandForm from './ErrandForm.vue'
import ErrandTerms from './ErrandTerms.vue'
import PrintAuthorisation from './PrintAuthorisation.vue'

/** An errand and its next steps. Offline, it falls back on the cached list of today's work. */
const { id } = defineProps<{ id: string }>()
const handInForm = useForm({ draft: `errand ${id}`, initial: { office: '' } })
const finishForm = useForm({ draft: false, initial: { signed: false } })
const isCorrecting = ref(false)

const errandQuery = useQuery(() => url('/round/errands/{commitment_id}', { commitment_id: id }))
const roundQuery = useQuery(() => '/round')
const errand = computed((): PartialErrand | undefined => {
  const listed = roundQuery.data.value?.items.find(item => item.commitment_id === id)
  return errandQuery.data.value ?? (listed?.errand ? { ...listed, errand: listed.errand } : undefined)
})
const isDelivery = computed(() => !!errand.value?.errand.is_delivery)
const pendingStep = computed(() => lastUnsentStep(id, unseenSince(errandQuery.at.value || roundQuery.at.value)))

/** Record the office to which the paperwork was handed in. */
async function handIn() {
  const path = url('/round/{commitment_id}/submission', { commitment_id: id })
  const office = handInForm.values.office.trim()
  await handInForm.enqueue({
    kind: 'errand',
    path,
    title: `${t.withOffice(office)} · ${errand.value!.about}`,
    body: { office },
  })
  navigate(todayPath())
}

async function finish() {
  const path = url('/round/{commitment_id}/completion', { commitment_id: id })
  const times = { done_at: Date.now() }
  await finishForm.enqueue({
    kind: 'errand',
    path,
    title: `${t.errandFinished} · ${errand.value!.about}`,
    body: { signed: true },
    times,
  })
  navigate(todayPath())
}

async function closeCorrection() {
  await errandQuery.refresh()
  isCorrecting.value = false
  scrollTo(0, 0)
}
</script>

<template>
  <Frame :title="isCorrecting ? t.correctErrand : (errand?.about ?? t.errands)" :back="todayPath()">
    <ErrandForm
      v-if="isCorrecting && errandQuery.data.value"
      :existing="errandQuery.data.value"
      @closed="closeCorrection"
    />
    <article v-else-if="errand">
      <header>
        <p class="soft">
          <RegisterLink :household="errand.household">{{ localized(errand.address) }}</RegisterLink>
        </p>
        <p v-if="errand.taken_at" class="soft">
          {{ (isDelivery ? t.delivery.askedBy : t.takenBy)(errand.agent!, formatDateTime(errand.taken_at)) }}
        </p>
        <p class="label">
          {{ [pendingStep?.state ?? describeErrandState(errand), errand.reason].filter(Boolean).join(words.colon) }}
        </p>
      </header>
      <div v-if="isDelivery" class="card">
        <p v-if="errand.principal">{{ describeResident(errand.principal) }}</p>
        <p class="user-text">{{ errand.errand.scope }}</p>
      </div>
      <template v-else>
        <ErrandTerms :version="errand" />
        <ErrandApplications :errand="id" />
        <p v-if="errand.principal === null" class="soft">{{ t.principalMissing }}</p>
        <div class="choice">
          <button v-if="errandQuery.data.value" type="button" class="button" @click="isCorrecting = true">
            {{ errand.principal ? t.correct : t.namePrincipal }}
          </button>
          <PrintAuthorisation
            :terms="toTerms(errand)"
            :agent="errand.agent ?? ''"
            :address="localized(errand.address)"
          />
        </div>
        <p v-if="!errandQuery.data.value && errandQuery.error.value" class="soft">{{ t.correctLater }}</p>
      </template>
      <template v-if="!errand.ended_at && !pendingStep?.isFinal">
        <AppForm
          v-if="errand.state === 'open' && !errand.lapsed && !pendingStep && !isDelivery"
          class="card"
          :form="handInForm"
          :action="handIn"
          :submit-label="t.handIn"
          secondary
        >
          <TextField
            id="office"
            v-model="handInForm.values.office"
            :label="t.office"
            v-bind="HandInErrandLimits.office"
            required
          />
        </AppForm>
        <AppForm
          class="card"
          :form="finishForm"
          :action="finish"
          :submit-label="t.finish"
          :disabled="!finishForm.values.signed"
        >
          <CheckboxField v-model="finishForm.values.signed" :label="isDelivery ? t.delivery.done : t.returned" />
        </AppForm>
        <EndCommitment v-if="!errand.errand.originals.length" :id="id" :title="errand.about" />
        <p v-else class="soft">{{ t.originalsFirst }}</p>
      </template>
      <details v-if="errand.earlier?.length" class="fold">
        <summary>{{ t.versions(errand.earlier.length) }}</summary>
        <div v-for="(version, index) in errand.earlier" :key="index" class="stack">
          <p>{{ version.about }} · {{ localized(version.address) }}</p>
          <ErrandTerms :version="version" />
          <p class="soft">{{ t.correctedBy(version.corrected_by, formatDateTime(version.corrected_at)) }}</p>
        </div>
      </details>
    </article>
    <p v-else role="status">{{ errandQuery.error.value ? errorMessage(errandQuery.error.value) : words.loading }}</p>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
</style>
