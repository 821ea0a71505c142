<script setup lang="ts">
import { ref } from 'vue'
import { Problem } from '../../api/call'
import { CorrectPersonLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView, Relation } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { t } from './words'

/** Records a person's death, or undoes one that was recorded by mistake. */
const { person } = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const form = useForm({
  draft: `death ${person.person_id}`,
  tabOnly: true,
  initial: { died_on: '', reason: '', relation: 'other' as Relation },
})
const { values } = form
const path = url('/people/{person_id}/corrections', person)
/** The person was the head, and the household has named another since. */
const hasNewHead = ref(false)

async function recordDeath() {
  await form.post(path, { died_on: values.died_on, reason: t.deathReason })
  emit('done', t.deathRecorded)
}

async function undoDeath() {
  const relation = hasNewHead.value ? { relation: values.relation } : {}
  try {
    await form.post(path, { remove: ['died_on'], reason: values.reason.trim(), ...relation })
  } catch (error) {
    if (!(error instanceof Problem && error.code === 'household_has_head')) throw error
    hasNewHead.value = true
    throw new Error(t.hasNewHead, { cause: error })
  }
  emit('done', t.deathUndone)
}
</script>

<template>
  <AppForm v-if="person.died_on" :form="form" :action="undoDeath" :submit-label="t.undoDeath" @cancel="emit('cancel')">
    <h3>{{ t.undoDeath }}</h3>
    <p class="soft">{{ t.undoDeathHow }}</p>
    <TextField
      v-model="values.reason"
      name="reason"
      :label="t.undoDeathWhy(CorrectPersonLimits.reason.minlength)"
      v-bind="CorrectPersonLimits.reason"
      required
    />
    <SelectField v-if="hasNewHead" v-model="values.relation" :label="t.fields.relation!" :options="t.relations" />
  </AppForm>
  <AppForm v-else :form="form" :action="recordDeath" :submit-label="t.recordDeath" @cancel="emit('cancel')">
    <h3>{{ t.recordDeath }}</h3>
    <p class="soft">{{ t.recordDeathHow }}</p>
    <TextField
      v-model="values.died_on"
      name="died_on"
      :label="t.fields.died_on!"
      type="date"
      :max="localDay()"
      required
    />
  </AppForm>
</template>
