<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction, errorMessage } from '../../../api/action'
import { api } from '../../../api/client'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { allows } from '../../../decisions/actions'
import { t as departureWords } from '../../../decisions/departures/words'
import AppForm from '../../../forms/AppForm.vue'
import CheckboxField from '../../../forms/CheckboxField.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { useNow, HOUR_MS } from '../../../time/clock'
import { formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import '../../../decisions/decisions.css'
import ActionForm from '../../../steps/ActionForm.vue'
import { t as stepWords } from '../../../steps/words'
import Tag from '../../../ui/Tag.vue'
import './assembly.css'
import { t } from '../../../decisions/assembly/words'
import ObjectionForm from '../../../decisions/objections/ObjectionForm.vue'
import UnmetRequirements from '../../../decisions/UnmetRequirements.vue'
import AgendaItem from './AgendaItem.vue'
import Appraisal from '../appraisal/Appraisal.vue'
import AssemblyPrints from './AssemblyPrints.vue'
import CorrectEntitled from './CorrectEntitled.vue'
import Minutes from './Minutes.vue'
import { useNames } from './names'
import { eligibleCount, quorum } from './quorum'
import { describeAttendance, describeCountSource } from './sentences'
import SignIn from './SignIn.vue'

/** Runs an assembly: notice, sign-in, show of hands, result and follow-up work. */
const props = defineProps<{ assemblyId: string }>()
const emit = defineEmits<{ changed: [] }>()

const ANSWER_STEP = 'assembly.answer_objection'
/** After this delay, an assembly may be entered from paper records and keep its announced time. */
const LATE_ENTRY_MS = 2 * HOUR_MS
const pathParams = { assembly_id: props.assemblyId }
const assemblyQuery = useQuery(() => url('/assemblies/{assembly_id}', pathParams))
const assembly = assemblyQuery.data
const recordQuery = useQuery(() => url('/assemblies/{assembly_id}/record', pathParams))
const record = recordQuery.data
const names = useNames(() => [
  ...(record.value?.members.map(each => each.person_id) ?? []),
  ...(record.value?.signed_in ?? []),
])
const sending = useAction()
/** Opens the assembly. A head count, if typed, replaces the number of sign-ins. */
const form = useForm({
  draft: `assembly-opening ${props.assemblyId}`,
  initial: { headCount: '' as number | '', isEnteredLater: false },
})
const { values } = form
/** The step name or objection id whose form is open. */
const openFormKey = ref('')

const requiredAttendance = computed(() => quorum(assembly.value!.rule, assembly.value!.counts))
const presentCount = computed(() =>
  assembly.value!.state === 'convened' && values.headCount !== '' ? values.headCount : (assembly.value!.present ?? 0),
)
const shortfall = computed(() => requiredAttendance.value - presentCount.value)
const hasRegister = computed(() => !!assembly.value!.entitled?.registered)
const actions = computed(() => record.value?.actions)
const can = (step: string) => allows(actions.value, step)
const findAction = (step: string) => actions.value?.find(action => action.step === step)
const certifyLacks = computed(() => findAction('certify')?.lacks ?? [])
const opensAt = computed(() => findAction('open')?.not_before)
/** An objection that was upheld and has not led to a correction yet. */
const upheldObjectionId = computed(() => {
  const corrected = assembly.value?.agenda.flatMap(({ earlier = [] }) => earlier.map(each => each.objection_id))
  return assembly.value?.objections.find(each => each.upheld && !corrected?.includes(each.objection_id))?.objection_id
})
const clock = useNow()
const isLateEntry = computed(() => clock.value > Date.parse(assembly.value!.held_at) + LATE_ENTRY_MS)
const secondarySteps = computed(() => ['reconvene', 'adjourn', 'cancel'].filter(can).map(step => `assembly.${step}`))

const reload = () => Promise.all([assemblyQuery.refresh(), recordQuery.refresh()])

watch(
  () => actions.value?.some(({ not_before }) => not_before && Date.parse(not_before) <= clock.value),
  isDue => isDue && reload(),
)

async function onChanged() {
  openFormKey.value = ''
  await reload()
  emit('changed')
}

const stepsUrl = url('/assemblies/{assembly_id}/steps', pathParams)

async function openAssembly() {
  if (values.headCount !== '')
    await api.post(url('/assemblies/{assembly_id}/attendance', pathParams), { present: values.headCount })
  await form.post(stepsUrl, { step: 'open', as_announced: values.isEnteredLater })
}

async function closeAndPublish() {
  if (assembly.value!.state === 'open') await api.post(stepsUrl, { step: 'close' })
  await api.post(stepsUrl, { step: 'publish' })
}

// Reload after a failure too: the first of two requests may have succeeded.
const submitOpening = () => openAssembly().finally(onChanged)
const publish = () => sending.run(() => closeAndPublish().finally(onChanged))
const certify = () => sending.run(() => api.post(stepsUrl, { step: 'certify' }).finally(onChanged))
</script>

<template>
  <Listing v-if="!assembly" :query="assemblyQuery" :empty="false" empty-text="" />
  <PageLayout v-else :heading="assembly.title" class="decision assembly" narrow>
    <template #above>
      <Tag>{{ t.states[assembly.state] }}</Tag>
      <span class="soft">{{ t.kind }}</span>
    </template>
    <div>
      <p>{{ formatDateTime(assembly.opened_at ?? assembly.held_at) }} · {{ assembly.venue }}</p>
      <p>{{ describeAttendance(assembly) }}</p>
      <p class="soft">{{ describeCountSource(assembly) }}</p>
      <p v-if="assembly.reason">{{ assembly.reason }}</p>
      <p>
        <a :href="`/public/assemblies/${assemblyId}`" target="_blank">{{ t.publicPage }}</a>
      </p>
    </div>
    <div class="now">
      <p v-if="record?.departures && assembly.state === 'convened'" class="caution" role="note">
        {{ departureWords.assembly }}
      </p>
      <AssemblyPrints v-if="record" :assembly="assembly" :record="record" :names="names" />
      <ErrorMessage v-else-if="recordQuery.error.value" :error="errorMessage(recordQuery.error.value)" />
      <section
        v-if="assembly.state === 'convened' ? can('sign_in') || opensAt : can('sign_in') && hasRegister"
        class="next"
      >
        <p v-if="can('sign_in')" class="quorum" role="status">
          <strong>{{ t.here(presentCount, assembly.entitled?.electorate) }}</strong>
          {{ shortfall > 0 ? t.missing(shortfall, assembly.entitled?.electorate) : t.enough }}
        </p>
        <details v-if="record && hasRegister && can('sign_in')" :open="assembly.state === 'convened'">
          <summary>{{ assembly.state === 'convened' ? t.signIn : t.lateOrLeft }}</summary>
          <SignIn :assembly="assembly" :record="record" :names="names" :refresh="reload" />
        </details>
        <p v-if="opensAt" class="day">{{ t.opensAt(formatDateTime(opensAt)) }}</p>
        <AppForm
          v-else-if="findAction('open')"
          :form="form"
          :action="submitOpening"
          :submit-label="t.open"
          :disabled="shortfall > 0"
        >
          <TextField
            id="present"
            v-model="values.headCount"
            name="present"
            :label="hasRegister ? t.presentOnPaper : t.present"
            type="number"
            :min="assembly.signed_in"
            :max="eligibleCount(assembly.counts)"
          />
          <CheckboxField
            v-if="isLateEntry"
            v-model="values.isEnteredLater"
            :label="t.enteredLater(formatDateTime(assembly.held_at))"
            :hint="t.enteredLaterHow"
          />
        </AppForm>
      </section>
      <section v-else-if="can('close') || can('publish')" class="next">
        <p>{{ t.checkFirst }}</p>
        <button type="button" class="button main" :disabled="sending.busy" @click="publish">{{ t.publish }}</button>
      </section>
      <section v-else-if="findAction('certify')" class="next">
        <p>{{ upheldObjectionId ? t.correctFirst : t.publishedUntil(formatDateTime(assembly.certifiable_from!)) }}</p>
        <UnmetRequirements v-if="!upheldObjectionId && certifyLacks.length" :lacks="certifyLacks" />
        <button
          v-if="!upheldObjectionId"
          type="button"
          class="button main"
          :disabled="sending.busy || !can('certify')"
          @click="certify"
        >
          {{ t.certify }}
        </button>
        <details v-if="can('object')">
          <summary>{{ t.inPerson }}</summary>
          <ObjectionForm :id="assemblyId" to="assembly" @taken="reload" />
        </details>
      </section>
      <ErrorMessage :error="sending.error" />
      <section>
        <h3>{{ t.agenda }}</h3>
        <ol>
          <AgendaItem
            v-for="point in assembly.agenda"
            :key="point.point_id"
            :assembly="assembly"
            :point="point"
            :actions="actions"
            :upheld-objection-id="upheldObjectionId"
            @changed="onChanged"
          />
        </ol>
      </section>
      <Appraisal :assembly="assembly" :refresh="reload" />
      <Minutes
        v-if="record && can('write_minutes')"
        :assembly-id="assemblyId"
        :versions="record.minutes"
        :refresh="reload"
      />
      <section v-if="assembly.objections.length">
        <h3>{{ t.objections }}</h3>
        <div v-for="objection in assembly.objections" :key="objection.objection_id" class="objection">
          <p>{{ objection.text }}</p>
          <p v-if="objection.answer" class="soft">
            {{ objection.upheld ? t.upheld : t.dismissed }} · {{ objection.answer }}
          </p>
          <ActionForm
            v-else-if="openFormKey === objection.objection_id"
            :view="{
              ...pathParams,
              objection_id: objection.objection_id,
              actions: [{ step: ANSWER_STEP, needs: ['upheld'] }],
            }"
            :step="ANSWER_STEP"
            @done="onChanged"
            @cancel="openFormKey = ''"
          />
          <button
            v-else-if="can('answer_objection')"
            type="button"
            class="button"
            @click="openFormKey = objection.objection_id"
          >
            {{ stepWords.steps[ANSWER_STEP] }}
          </button>
        </div>
      </section>
      <CorrectEntitled
        v-if="record && can('correct_entitled')"
        :assembly="assembly"
        :members="record.members"
        @changed="onChanged"
      />
      <template v-for="step in secondarySteps" :key="step">
        <ActionForm
          v-if="openFormKey === step"
          :view="{ ...pathParams, given: { venue: assembly.venue } }"
          :step="step"
          @done="onChanged"
          @cancel="openFormKey = ''"
        />
        <button v-else type="button" class="button" @click="openFormKey = step">{{ stepWords.steps[step] }}</button>
      </template>
    </div>
  </PageLayout>
</template>

<style scoped>
.quorum {
  position: sticky;
  top: calc(-1 * var(--pad));
  padding: var(--gap-2) 0;
  background: var(--paper);
  font-size: var(--size-l);
}
.objection {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
</style>
