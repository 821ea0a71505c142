<script setup lang="ts">
import { computed, ref } from 'vue'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { href, url } from '../../api/routes'
import type { ReferenceChanges } from '../../api/types'
import { uuid } from '../../outbox/ids'
import { dayOf } from '../staff'
import Changes from './Changes.vue'
import { today, touchedBy } from './data'
import { t } from './words'

/** Many changes at once: a file is checked first, and then counts as a whole. */
const emit = defineEmits<{ saved: [] }>()

const MOST = 200
const file = ref<File>()
const on = ref(today())
const coordinates = ref<keyof typeof t.coordinates>('wgs-84')
const found = ref<ReferenceChanges>()
const sending = attempt()
const done = ref('')

const isMap = computed(() => /json$/i.test(file.value?.name ?? ''))
const cases = computed(() =>
  (found.value?.items ?? []).reduce((sum, { kind, code }) => sum + touchedBy(kind, code).cases, 0),
)

function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  found.value = undefined
  sending.fault = done.value = ''
}

async function send(isOnlyChecked: boolean) {
  done.value = ''
  const body = new FormData()
  if (!isMap.value) body.append('on', on.value)
  body.append('dry_run', String(isOnlyChecked))
  if (isMap.value) body.append('coordinates', coordinates.value)
  body.append('file', file.value!)
  await sending.run(
    async () => {
      const answer = await api.post('/reference/changes', { key: uuid(), body })
      if (isOnlyChecked) return void (found.value = answer)
      done.value = t.applied(answer.items.length, dayOf(isMap.value ? today() : on.value))
      found.value = undefined
      emit('saved')
    },
    () => (found.value = undefined),
  )
}
</script>

<template>
  <article class="page">
    <header><h2>{{ t.fromFile }}</h2></header>
    <form @submit.prevent="send(!found)">
      <p>
        {{ t.present }}
        <a v-for="(name, table) in t.tables" :key="table" :href="href(url('/reference/tables/{table}', { table }))" download>{{ name }}</a>
        <a :href="href('/reference/outlines')" download="outlines.geojson">{{ t.outlines }}</a>
      </p>
      <div class="field">
        <label for="file">{{ t.file }}</label>
        <input id="file" class="input" type="file" required aria-describedby="file-how" @change="choose">
        <p id="file-how" class="soft">{{ t.fileHow }}</p>
      </div>
      <div v-if="isMap" class="field">
        <label for="coordinates">{{ t.coordinatesOf }}</label>
        <select id="coordinates" v-model="coordinates" class="input" aria-describedby="coordinates-how" @change="found = undefined">
          <option v-for="(name, value) in t.coordinates" :key="value" :value="value">{{ name }}</option>
        </select>
        <p id="coordinates-how" class="soft">{{ t.coordinatesHow }}</p>
      </div>
      <div v-else class="field">
        <label for="on">{{ t.from }}</label>
        <input id="on" v-model="on" class="input" type="date" :min="today()" required aria-describedby="on-how" @change="found = undefined">
        <p id="on-how" class="soft">{{ t.fromHow }}</p>
      </div>
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <p v-if="done" role="status">{{ done }}</p>
      <section v-if="found" role="status">
        <h3>{{ t.wouldChange(found.items.length) }}</h3>
        <p v-if="cases">{{ t.touches }}<strong> {{ t.cases(cases) }}</strong></p>
        <Changes :changes="found.items.slice(0, MOST)" named />
      </section>
      <button class="button main" :disabled="sending.busy || found?.items.length === 0">{{ found?.items.length ? t.apply : t.check }}</button>
    </form>
  </article>
</template>

<style scoped>
a {
  display: inline-block;
  margin-right: var(--gap-3);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
</style>
