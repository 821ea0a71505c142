<script setup lang="ts">
import { CorrectPersonFactsLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonFacts, PersonView } from '../../api/types'
import { CARE_NEEDS, CHOICE_FIELDS, CONTACT_FIELDS } from '../../care/facts/facts'
import { t as factWords } from '../../care/facts/words'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Edits a resident's facts. Only changed fields are sent, so that a colleague's edits survive. */
const props = defineProps<{ person: PersonView; facts: PersonFacts }>()
const emit = defineEmits<{ saved: [facts: PersonFacts]; cancel: [] }>()

const form = useForm({
  draft: `person-facts ${props.person.person_id}`,
  tabOnly: true,
  initial: () => ({
    sex: props.facts.sex ?? '',
    hukou: props.facts.hukou ?? '',
    tenure: props.facts.tenure ?? '',
    needs: CARE_NEEDS.filter(need => props.facts[need]),
    emergency_name: props.facts.emergency_name ?? '',
    emergency_phone: props.facts.emergency_phone ?? '',
  }),
})
const { values } = form

async function save() {
  const changes: Partial<PersonFacts> = {}
  for (const field of [...CHOICE_FIELDS, ...CONTACT_FIELDS]) {
    const value = values[field].trim() || null
    if (value !== props.facts[field]) Object.assign(changes, { [field]: value })
  }
  for (const need of CARE_NEEDS) {
    const isTicked = values.needs.includes(need)
    if (isTicked !== !!props.facts[need]) changes[need] = isTicked
  }
  await form.post(url('/people/{person_id}/facts', props.person), changes)
  emit('saved', { ...props.facts, ...changes })
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save" @cancel="emit('cancel')">
    <SelectField
      v-for="field in CHOICE_FIELDS"
      :key="field"
      v-model="values[field]"
      :name="field"
      :label="factWords.fields[field]"
      :options="factWords.options[field]"
    >
      <option value="">{{ t.none }}</option>
    </SelectField>
    <ChoiceField
      v-model="values.needs"
      name="needs"
      :label="factWords.careNeeds"
      :options="factWords.needs"
      :hint="factWords.leftAlone"
      list
    />
    <TextField
      v-for="field in CONTACT_FIELDS"
      :key="field"
      v-model="values[field]"
      :name="field"
      :label="factWords.fields[field]"
      :type="field === 'emergency_phone' ? 'tel' : 'text'"
      v-bind="CorrectPersonFactsLimits[field]"
    />
  </AppForm>
</template>
