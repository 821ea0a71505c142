<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Changes from './Changes.vue'
import { changes, today, years } from './data'
import { plainHours } from './days'
import Touched from './Touched.vue'
import { t } from './words'

/** The hours of every working day, from a day on. */
const emit = defineEmits<{ saved: []; edited: [] }>()

const hours = ref(years.value[0]?.working_hours ?? '')
const on = ref(today())
const sending = useAction()
const done = ref('')
const own = computed(() => changes.value.filter(each => each.kind === 'working_hours'))

async function save() {
  done.value = ''
  const plain = plainHours(hours.value)
  if (!plain) return void (sending.error = t.notHours)
  await sending.run(async () => {
    await api.post('/reference/working-hours', { on: on.value, hours: plain })
    done.value = t.saved(formatFullDate(on.value))
    emit('saved')
  })
}
</script>

<template>
  <article class="page">
    <header><h2>{{ t.hours }}</h2></header>
    <Touched kind="time" code="" />
    <form @submit.prevent="save">
      <div class="field">
        <label for="hours">{{ t.hours }}</label>
        <input id="hours" v-model="hours" class="input" aria-describedby="hours-how" required @input="emit('edited')">
        <p id="hours-how" class="soft">{{ t.hoursHow }}</p>
      </div>
      <div class="field">
        <label for="on">{{ t.from }}</label>
        <input id="on" v-model="on" class="input" type="date" :min="today()" required aria-describedby="on-how">
        <p id="on-how" class="soft">{{ t.fromHow }}</p>
      </div>
      <ErrorMessage :error="sending.error" />
      <p v-if="done" role="status">{{ done }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
    </form>
    <section v-if="own.length" class="history">
      <h3>{{ t.history }}</h3>
      <Changes :changes="own" />
    </section>
  </article>
</template>
