<script setup lang="ts">
import { url } from '../../api/routes'
import type { PersonView, Relation } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import HomeField from '../../place/HomeField.vue'
import { account, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { findCommunityCode } from './register'
import { t } from './words'

/** Records a move to another home in the district, or out of it. A clerk's move is an update, which can be undone. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; left: [message: string]; cancel: [] }>()

const form = useForm({
  draft: `move-person ${props.person.person_id}`,
  tabOnly: true,
  initial: { leavesDistrict: false, household: '', relation: 'other' as Relation, on: localDay() },
})
const { values } = form

async function recordMove() {
  const { leavesDistrict, on, ...home } = values
  if (!leavesDistrict && !home.household) throw new Error(t.chooseHome)
  const { person_id, household } = props.person
  if (household && hasRole('clerk')) {
    const to = leavesDistrict ? {} : { destination: home.household, relation: home.relation }
    const details = { kind: 'move_out' as const, household, person_id, on, ...to }
    await form.post('/register-updates', { details, confirm: true })
  } else await form.post(url('/people/{person_id}/residence', props.person), leavesDistrict ? { on } : { ...home, on })
  if (leavesDistrict || findCommunityCode(home.household) === account.value?.community) emit('done', t.moved)
  else emit('left', t.movedElsewhere)
}
</script>

<template>
  <AppForm :form="form" :action="recordMove" :submit-label="t.save" @cancel="emit('cancel')">
    <h3>{{ t.moveOut }}</h3>
    <CheckboxField v-model="values.leavesDistrict" :label="t.leaves" />
    <template v-if="!values.leavesDistrict">
      <HomeField v-model="values.household" name="destination" any-community />
      <SelectField v-model="values.relation" name="relation" :label="t.fields.relation!" :options="t.relations" />
    </template>
    <TextField v-model="values.on" name="on" :label="t.movesOn" type="date" :max="localDay()" required />
  </AppForm>
</template>
