<script setup lang="ts">
import { RegisterPersonLimits } from '../../api/lengths'
import type { RegisterPerson } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { omitBlank } from './register'
import { t } from './words'

/** Registers a new resident in a household. */
const props = defineProps<{ household: string }>()
const emit = defineEmits<{ added: []; cancel: [] }>()

const OPTIONAL_INPUT_TYPES = { id_number: 'text', phone: 'tel', address: 'text' } as const
const form = useForm({
  draft: `new-resident ${props.household}`,
  tabOnly: true,
  unsaved: ['id_number'],
  initial: {
    name: '',
    birthday: '',
    relation: 'other' as RegisterPerson['relation'],
    since: '',
    id_number: '',
    phone: '',
    address: '',
    id_kind: 'identity_card' as NonNullable<RegisterPerson['id_kind']>,
  },
})
const { values } = form

async function register() {
  const { name, birthday, relation, since, id_kind, ...optional } = values
  const required = { household: props.household, name: name.trim(), birthday, relation, since, id_kind }
  await form.post('/people', { ...required, ...omitBlank(optional) })
  emit('added')
}
</script>

<template>
  <AppForm :form="form" :action="register" :submit-label="t.register" @cancel="emit('cancel')">
    <h3>{{ t.register }}</h3>
    <TextField
      v-model="values.name"
      name="name"
      :label="t.fields.name!"
      v-bind="RegisterPersonLimits.name"
      required
      autofocus
    />
    <SelectField v-model="values.relation" name="relation" :label="t.fields.relation!" :options="t.relations" />
    <TextField v-model="values.birthday" name="birthday" :label="t.fields.birthday!" type="date" required />
    <TextField v-model="values.since" name="since" :label="t.fields.since!" type="date" required />
    <SelectField v-model="values.id_kind" name="id_kind" :label="t.fields.id_kind!" :options="t.idKinds" />
    <TextField
      v-for="(type, field) in OPTIONAL_INPUT_TYPES"
      :key="field"
      v-model="values[field]"
      :name="field"
      :label="t.ifKnown(t.fields[field]!)"
      :type="type"
      v-bind="RegisterPersonLimits[field]"
    />
  </AppForm>
</template>

<style scoped>
form {
  grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
}
h3 {
  grid-column: 1 / -1;
}
</style>
