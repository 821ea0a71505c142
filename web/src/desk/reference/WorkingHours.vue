<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import ChangeImpact from './ChangeImpact.vue'
import ChangeList from './ChangeList.vue'
import { changes, yearCalendars } from './data'
import { normalizeHours } from './days'
import EffectiveDateField from './EffectiveDateField.vue'
import { t } from './words'

/** Sets the daily working hours from a given date. */
const emit = defineEmits<{ saved: []; edited: [] }>()

const form = useForm({
  draft: 'working-hours',
  initial: { hours: yearCalendars.value[0]?.working_hours ?? '', on: localDay() },
  keepValues: true,
})
const { values } = form
const statusMessage = ref('')
const changeHistory = computed(() => changes.value.filter(each => each.kind === 'working_hours'))

async function save() {
  statusMessage.value = ''
  const hours = normalizeHours(values.hours)
  if (!hours) throw new FieldErrors({ hours: t.notHours })
  await form.post('/reference/working-hours', { on: values.on, hours })
  statusMessage.value = t.saved(formatFullDate(values.on))
  emit('saved')
}

// A restored draft also counts as an unsaved edit.
watch(
  () => values.hours,
  () => emit('edited'),
)
</script>

<template>
  <PageLayout :heading="t.hours" narrow :rail-label="t.touches">
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <TextField id="hours" v-model="values.hours" name="hours" :label="t.hours" :hint="t.hoursHow" required />
      <EffectiveDateField v-model="values.on" />
      <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
    </AppForm>
    <PageSection v-if="changeHistory.length" :heading="t.history">
      <ChangeList :changes="changeHistory" />
    </PageSection>
    <slot />
    <template #rail>
      <ChangeImpact kind="time" code="" />
    </template>
  </PageLayout>
</template>
