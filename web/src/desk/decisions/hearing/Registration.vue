<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView, RegisterForHearing } from '../../../api/types'
import { isOpenTo } from '../../../decisions/actions'
import DepartureTag from '../../../decisions/departures/DepartureTag.vue'
import PersonField from '../../../care/naming/PersonField.vue'
import type { Resident } from '../../../care/naming/residents'
import { t as topicWords } from '../../../decisions/topics/words'
import AppForm from '../../../forms/AppForm.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import { useForm } from '../../../forms/form'
import SelectField from '../../../forms/SelectField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import type { Participant } from './participants'
import { t } from './words'

/** Registers (报名) someone in person. Residents are looked up by name; others are entered as typed. */
const props = defineProps<{ hearing: HearingView; people: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()

const applicant = ref<{ label: string; identity: Pick<RegisterForHearing, 'person_id' | 'name'> }>()
const form = useForm<Partial<Pick<RegisterForHearing, 'capacity' | 'side'>>>({
  draft: false,
  initial: { capacity: 'interested' },
  keepValues: true,
})
const { values } = form
const withdrawing = useAction()
const isRegistrationOpen = computed(() => isOpenTo(props.hearing, 'register'))

function selectResident({ account, name, home, bornIn }: Resident) {
  applicant.value = { label: t.found(name, home, bornIn), identity: { person_id: account } }
}
const nonResidentOption = {
  label: (name: string) => t.outsider(name),
  pick: (name: string) => (applicant.value = { label: t.outsider(name), identity: { name } }),
}

async function register() {
  const body = { ...applicant.value!.identity, capacity: values.capacity!, side: values.side! }
  await form.post(url('/hearings/{hearing_id}/registrations', props.hearing), body).catch(error => {
    throw error instanceof Problem && error.code === 'registered_before' ? new Error(t.registeredBefore) : error
  })
  applicant.value = undefined
  delete values.side
  emit('changed')
}

async function withdraw({ registration_id, name }: Participant) {
  if (!confirm(t.reallyWithdraw(name))) return
  const ids = { hearing_id: props.hearing.hearing_id, registration_id }
  await api.post(url('/hearings/{hearing_id}/registrations/{registration_id}/withdrawal', ids), {})
  emit('changed')
}
</script>

<template>
  <section class="participants" :aria-label="t.registration">
    <h3>{{ t.registered(hearing.registered, hearing.seats) }}</h3>
    <PersonField
      v-if="isRegistrationOpen"
      :label="t.whoRegisters"
      :pick="selectResident"
      :outsider="nonResidentOption"
    />
    <AppForm
      v-if="isRegistrationOpen && applicant"
      class="card"
      :form="form"
      :action="register"
      :submit-label="t.register"
    >
      <p role="status">
        <strong>{{ applicant.label }}</strong>
      </p>
      <SelectField v-model="values.capacity" name="capacity" :label="t.capacity" :options="topicWords.capacities" />
      <ChoiceField v-model="values.side" name="side" :label="t.side" :options="t.sides" list required />
    </AppForm>
    <ErrorMessage :error="withdrawing.error" />
    <ul>
      <li v-for="person in people" :key="person.registration_id">
        <span>
          {{ person.name }}
          <DepartureTag :departure="person.departure" />
          <span class="soft">{{ topicWords.capacities[person.capacity] }} · {{ t.sides[person.side] }}</span>
        </span>
        <span v-if="hearing.panel">{{ person.seat ? t.seat(person.seat) : t.notDrawn }}</span>
        <button
          v-if="isRegistrationOpen"
          type="button"
          class="button plain"
          :disabled="withdrawing.busy"
          :aria-label="`${person.name} ${t.withdraw}`"
          @click="withdrawing.run(() => withdraw(person))"
        >
          {{ t.withdraw }}
        </button>
      </li>
    </ul>
  </section>
</template>
