<script setup lang="ts">
import { localDay } from '../../time/calendar'
import { FieldErrors } from '../../forms/form'
import { useForm } from '../../forms/form'
import EffectiveDateField from './EffectiveDateField.vue'
import TextField from '../../forms/TextField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, ref, watch } from 'vue'
import { formatFullDate } from '../../time/format'
import Changes from './Changes.vue'
import { changes, years } from './data'
import { plainHours } from './days'
import Touched from './Touched.vue'
import { t } from './words'

/** The hours of every working day, from a day on. */
const emit = defineEmits<{ saved: []; edited: [] }>()

const form = useForm({
  draft: 'working hours',
  initial: { hours: years.value[0]?.working_hours ?? '', on: localDay() },
  keepValues: true,
})
const { values } = form
const done = ref('')
const own = computed(() => changes.value.filter(each => each.kind === 'working_hours'))

async function save() {
  done.value = ''
  const hours = plainHours(values.hours)
  if (!hours) throw new FieldErrors({ hours: t.notHours })
  await form.post('/reference/working-hours', { on: values.on, hours })
  done.value = t.saved(formatFullDate(values.on))
  emit('saved')
}

// A restored draft also counts as an unsaved edit.
watch(() => values.hours, () => emit('edited'))
</script>

<template>
  <article class="page">
    <header><h2>{{ t.hours }}</h2></header>
    <Touched kind="time" code="" />
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <TextField id="hours" v-model="values.hours" name="hours" :label="t.hours" :hint="t.hoursHow" required />
      <EffectiveDateField v-model="values.on" />
      <p v-if="done" role="status">{{ done }}</p>
    </AppForm>
    <section v-if="own.length" class="history">
      <h3>{{ t.history }}</h3>
      <Changes :changes="own" />
    </section>
  </article>
</template>
