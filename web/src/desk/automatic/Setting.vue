<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import type { AutomaticSetting } from '../../api/types'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from './words'

/** The district's switch, with what a precision would take. */
const PRECISIONS = [99, 98, 97, 96, 95, 94, 93, 92, 91, 90]
const { answer: setting, problem, refresh } = read(() => '/automatic-dispatch')
const chosen = ref<number>()
const percent = computed({
  get: () => chosen.value ?? setting.value!.precision_percent,
  set: value => (chosen.value = value),
})
const forecast = computed(() => {
  const { reach, learned_cases: has, needed_cases: needs } = setting.value!
  const found = reach.find(each => each.precision_percent === percent.value)
  if (found) return t.takes(Math.round(100 * found.share))
  return has < needs ? t.tooFew(has, needs) : t.unreached
})
const isEnabledButNotReady = computed(() => {
  const { enabled, reach, precision_percent: required } = setting.value!
  return enabled && !reach.some(each => each.precision_percent === required)
})

function describeSetting(change: AutomaticSetting | undefined): string {
  if (change?.enabled) return t.on(change.precision_percent)
  return change && !change.saved_by ? t.fellBack : t.off
}

const saving = useAction()
const save = (enabled: boolean) =>
  saving.run(async () => {
    await api.post('/automatic-dispatch', { enabled, precision_percent: percent.value })
    await refresh()
  })
</script>

<template>
  <form v-if="setting" @submit.prevent="save(true)">
    <h2><span role="status">{{ isEnabledButNotReady ? t.waiting : describeSetting(setting.changes[0]) }}</span></h2>
    <p class="soft">{{ t.how }}</p>
    <label for="precision">{{ t.precision }}</label>
    <select id="precision" v-model="percent" class="input"><option v-for="each in PRECISIONS" :key="each" :value="each">{{ each }}%</option></select>
    <p role="status">{{ forecast }}</p>
    <ErrorMessage :error="saving.error" />
    <p class="buttons">
      <button class="button main" :disabled="saving.busy || (setting.enabled && percent === setting.precision_percent)">{{ setting.enabled ? t.save : t.switchOn }}</button>
      <button v-if="setting.enabled || setting.fell_back" type="button" class="button" :disabled="saving.busy" @click="save(false)">{{ setting.enabled ? t.switchOff : t.keepOff }}</button>
    </p>
    <h3 v-if="setting.changes.length">{{ t.changes }}</h3>
    <p v-for="each in setting.changes" :key="each.version" class="soft">{{ formatDateTime(each.saved_at) }} · {{ describeSetting(each) }}</p>
  </form>
  <p v-else class="aside" role="status">{{ problem ? errorMessage(problem) : words.loading }}</p>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-3);
  max-width: 48rem;
  padding: var(--gap-6);
}
select {
  max-width: 8rem;
}
.buttons {
  display: flex;
  gap: var(--gap-2);
}
</style>
