<script setup lang="ts">
import { SaveBuildingPremisesLimits } from '../../api/lengths'
import type { BuildingPremises } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Adds premises to a building, or corrects or removes an `entry`. */
const props = defineProps<{ building: string; entry?: BuildingPremises }>()
const emit = defineEmits<{ saved: []; cancel: [] }>()

const form = useForm({
  draft: `building-premises ${props.entry?.premises_id ?? props.building}`,
  initial: {
    name: props.entry?.name ?? '',
    use: props.entry?.use ?? 'shop',
    location: props.entry?.location ?? '',
    isRemoved: false,
  },
})
const { values } = form

async function save() {
  const { building, entry } = props
  const { isRemoved, ...fields } = values
  if (entry && isRemoved) await form.post('/homes/premises/removal', { building, premises_id: entry.premises_id })
  else await form.post('/homes/premises', { ...fields, building, premises_id: entry?.premises_id ?? null })
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save" @cancel="emit('cancel')">
    <TextField
      v-model="values.name"
      name="name"
      :label="t.premisesName"
      :hint="t.premisesHow"
      v-bind="SaveBuildingPremisesLimits.name"
      required
    />
    <SelectField v-model="values.use" name="use" :label="t.premisesUse" :options="facts.premisesUses" />
    <TextField
      v-model="values.location"
      name="location"
      :label="t.ifKnown(t.premisesLocation)"
      v-bind="SaveBuildingPremisesLimits.location"
    />
    <CheckboxField v-if="entry" v-model="values.isRemoved" :label="t.removePremises" />
  </AppForm>
</template>
