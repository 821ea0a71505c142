<script setup lang="ts">
import { CorrectPersonLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import HomeField from '../../place/HomeField.vue'
import { omitBlank } from './register'
import { t } from './words'

/** Corrects a resident's record. Empty fields stay unchanged. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const INPUT_TYPES = {
  name: 'text',
  birthday: 'date',
  phone: 'tel',
  id_number: 'text',
  address: 'text',
  died_on: 'date',
} as const
const REMOVABLE_FIELDS = ['phone', 'id_number', 'address', 'died_on'] as const

const form = useForm({
  draft: `correct-person ${props.person.person_id}`,
  tabOnly: true,
  unsaved: ['id_number'],
  initial: {
    name: '',
    birthday: '',
    phone: '',
    id_number: '',
    address: '',
    died_on: '',
    household: '',
    relation: '',
    since: '',
    id_kind: props.person.id_kind ?? 'identity_card',
    remove: [] as (typeof REMOVABLE_FIELDS)[number][],
    reason: '',
  },
})
const { values } = form

async function saveCorrection() {
  const { id_kind, remove, reason, ...fields } = values
  const changes = omitBlank(fields)
  if (!Object.keys(changes).length && !remove.length) throw new Error(t.nothing)
  const body = { ...changes, id_kind, remove, reason: reason.trim() }
  await form.post(url('/people/{person_id}/corrections', props.person), body)
  emit('done', t.saved)
}
</script>

<template>
  <AppForm :form="form" :action="saveCorrection" :submit-label="t.saveCorrection" @cancel="emit('cancel')">
    <div>
      <h3>{{ t.correct }}</h3>
      <p class="soft">{{ t.correctHow }}</p>
    </div>
    <template v-for="(type, field) in INPUT_TYPES" :key="field">
      <SelectField
        v-if="field === 'id_number'"
        v-model="values.id_kind"
        name="id_kind"
        :label="t.fields.id_kind!"
        :options="t.idKinds"
      />
      <TextField
        v-model="values[field]"
        :name="field"
        :label="t.fields[field]!"
        :hint="field === 'phone' && values.phone ? t.newPhoneWaits : ''"
        :type="type"
        v-bind="CorrectPersonLimits[field as keyof typeof CorrectPersonLimits]"
        :disabled="values.remove.some(removed => removed === field)"
      />
    </template>
    <template v-if="person.household">
      <SelectField v-model="values.relation" name="relation" :label="t.fields.relation!" :options="t.relations">
        <option value="" />
      </SelectField>
      <details :open="!!(values.household || values.since)">
        <summary>{{ t.move }}</summary>
        <div class="stack">
          <HomeField v-model="values.household" />
          <TextField v-model="values.since" :label="t.fields.since!" type="date" />
        </div>
      </details>
    </template>
    <template v-for="field in REMOVABLE_FIELDS" :key="field">
      <label v-if="person[field]" class="tick">
        <input v-model="values.remove" type="checkbox" :value="field" />
        {{ t.remove(t.fields[field]!) }}
      </label>
    </template>
    <TextField
      v-model="values.reason"
      name="reason"
      :label="t.reason(CorrectPersonLimits.reason.minlength)"
      :hint="t.reasonHow"
      v-bind="CorrectPersonLimits.reason"
      required
    />
  </AppForm>
</template>

<style scoped>
summary {
  min-height: 2rem;
  color: var(--river);
  cursor: pointer;
}
</style>
