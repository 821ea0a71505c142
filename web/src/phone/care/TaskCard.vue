<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { OfferTaskLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { HelpView, TeamView } from '../../api/types'
import { describeResident } from '../../care/residents'
import EndCommitment from '../../care/round/EndCommitment.vue'
import { t } from '../../care/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { localized } from '../../words/words'

/** A request for help and its next step. Staff sign up on behalf of `person`. */
const { task, person } = defineProps<{ task: HelpView; teams: TeamView[]; person: string | null }>()
const emit = defineEmits<{ changed: [] }>()
const isCareStaff = hasRole('grid_worker') || hasRole('clerk')
const offerForm = useForm({ draft: `task-offer ${task.commitment_id}`, initial: { team_id: '', task: '' } })
const hoursForm = useForm<Record<string, number | ''>>({ draft: `task-hours ${task.commitment_id}`, initial: {} })
const isSignedUp = computed(() => (isCareStaff ? task.volunteers.some(each => each.person_id === person) : task.joined))
const unacceptedNames = computed(() =>
  task.volunteers
    .filter(each => task.unaccepted?.includes(each.person_id))
    .map(describeResident)
    .join(' / '),
)
const sending = useAction()
const timeWorked = computed(() =>
  task.volunteers.flatMap(({ person_id }) => {
    const hours = hoursForm.values[person_id]
    return typeof hours === 'number' ? [{ person_id, minutes: Math.round(60 * hours) }] : []
  }),
)

async function offerToTeam() {
  await offerForm.post(url('/volunteers/tasks/{commitment_id}/offer', task), offerForm.values)
  emit('changed')
}

async function toggleSignUp() {
  await api.post(url('/volunteers/tasks/{commitment_id}/volunteers', task), {
    joins: !isSignedUp.value,
    person_id: person,
  })
  emit('changed')
}

async function recordHours() {
  await hoursForm.post(url('/volunteers/tasks/{commitment_id}/hours', task), { given: timeWorked.value })
  emit('changed')
}
</script>

<template>
  <li class="card">
    <div>
      <p class="label">{{ task.about }}</p>
      <p class="soft">
        {{ [t.taskStates[task.state], formatFullDate(task.on), localized(task.address)].filter(Boolean).join(' · ') }}
      </p>
      <p v-if="task.joined && !task.address" role="status">{{ t.addressLater }}</p>
      <p v-if="unacceptedNames && task.state === 'offered'" class="soft">{{ t.unaccepted(unacceptedNames) }}</p>
    </div>
    <AppForm
      v-if="isCareStaff && task.state === 'open'"
      :form="offerForm"
      :action="offerToTeam"
      :submit-label="t.offer"
      secondary
    >
      <SelectField v-model="offerForm.values.team_id" :label="t.team" required>
        <option v-for="team in teams" :key="team.team_id" :value="team.team_id">{{ team.name }}</option>
      </SelectField>
      <TextField v-model="offerForm.values.task" name="task" :label="t.task" v-bind="OfferTaskLimits.task" required />
    </AppForm>
    <button
      v-if="task.state === 'offered' && (isCareStaff ? person : !task.own)"
      type="button"
      class="button"
      @click="sending.run(toggleSignUp)"
    >
      {{ isSignedUp ? t.withdraw : t.signUp }}
    </button>
    <details v-if="task.volunteers.length && task.state !== 'ended'" class="fold" :open="task.state === 'offered'">
      <summary>{{ t.record }}</summary>
      <AppForm :form="hoursForm" :action="recordHours" :submit-label="t.save" :disabled="!timeWorked.length" secondary>
        <TextField
          v-for="volunteer in task.volunteers"
          :key="volunteer.person_id"
          v-model="hoursForm.values[volunteer.person_id]"
          :label="t.hoursOf(t.person(volunteer.name, volunteer.age))"
          type="number"
          min="0"
          max="12"
          step="0.25"
        />
      </AppForm>
    </details>
    <ErrorMessage :error="sending.error" />
    <EndCommitment
      v-if="isCareStaff && ['open', 'offered'].includes(task.state)"
      :id="task.commitment_id"
      :title="task.about"
    />
  </li>
</template>
