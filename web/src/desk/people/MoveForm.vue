<script setup lang="ts">
import { url } from '../../api/routes'
import type { PersonView, RegisterPerson } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import HomeField from './HomeField.vue'
import { t } from './words'

/** Records a move to another home in this community, or out of the district. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const form = useForm({
  draft: `move-person ${props.person.person_id}`,
  tabOnly: true,
  initial: { leavesDistrict: false, household: '', relation: 'other' as RegisterPerson['relation'], on: '' },
})
const { values } = form

async function recordMove() {
  const { leavesDistrict, on, ...home } = values
  if (!leavesDistrict && !home.household) throw new Error(t.chooseHome)
  await form.post(url('/people/{person_id}/residence', props.person), leavesDistrict ? { on } : { ...home, on })
  emit('done', t.moved)
}
</script>

<template>
  <AppForm :form="form" :action="recordMove" :submit-label="t.save" @cancel="emit('cancel')">
    <h3>{{ t.moveOut }}</h3>
    <CheckboxField v-model="values.leavesDistrict" :label="t.leaves" />
    <template v-if="!values.leavesDistrict">
      <HomeField v-model="values.household" />
      <SelectField v-model="values.relation" name="relation" :label="t.fields.relation!" :options="t.relations" />
    </template>
    <TextField v-model="values.on" name="on" :label="t.movesOn" type="date" required />
  </AppForm>
</template>
