<script setup lang="ts">
import { computed } from 'vue'
import { errorMessage } from '../../api/action'
import { useQuery } from '../../api/query'
import type { AutomaticSetting } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { words } from '../../words/words'
import { t } from './words'

// Turns automatic dispatch on or off, and estimates its share of reports at each precision.

const PRECISIONS = [99, 98, 97, 96, 95, 94, 93, 92, 91, 90].map(value => ({ value, label: `${value}%` }))
const { data: setting, error, refresh } = useQuery(() => '/automatic-dispatch')
const form = useForm({ draft: false, initial: () => ({ percent: setting.value?.precision_percent ?? 0 }) })
const { values } = form
const forecast = computed(() => {
  const { reach, learned_cases: learnedCases, needed_cases: neededCases } = setting.value!
  const estimate = reach.find(each => each.precision_percent === values.percent)
  if (estimate) return t.takes(Math.round(100 * estimate.share))
  return learnedCases < neededCases ? t.tooFew(learnedCases, neededCases) : t.unreached
})
const isEnabledButNotReady = computed(() => {
  const { enabled, reach, precision_percent: required } = setting.value!
  return enabled && !reach.some(each => each.precision_percent === required)
})

function describeSetting(change: AutomaticSetting | undefined): string {
  if (change?.enabled) return t.on(change.precision_percent)
  const hasStoppedItself = change && !change.saved_by
  return hasStoppedItself ? t.fellBack : t.off
}

async function save(enabled: boolean) {
  await form.post('/automatic-dispatch', { enabled, precision_percent: values.percent })
  await refresh()
}
</script>

<template>
  <PageLayout v-if="setting" narrow>
    <AppForm :form="form" :action="() => save(true)">
      <h2>
        <span role="status">{{ isEnabledButNotReady ? t.waiting : describeSetting(setting.changes[0]) }}</span>
      </h2>
      <p class="soft">{{ t.how }}</p>
      <SelectField id="precision" v-model="values.percent" :label="t.precision" :options="PRECISIONS" />
      <p role="status">{{ forecast }}</p>
      <p class="wrap">
        <button
          class="button main"
          :disabled="form.busy || (setting.enabled && values.percent === setting.precision_percent)"
        >
          {{ setting.enabled ? t.save : t.switchOn }}
        </button>
        <button
          v-if="setting.enabled || setting.fell_back"
          type="button"
          class="button"
          :disabled="form.busy"
          @click="form.submit(() => save(false))"
        >
          {{ setting.enabled ? t.switchOff : t.keepOff }}
        </button>
      </p>
    </AppForm>
    <PageSection v-if="setting.changes.length" :heading="t.changes">
      <p v-for="each in setting.changes" :key="each.version" class="soft">
        {{ formatDateTime(each.saved_at) }} · {{ describeSetting(each) }}
      </p>
    </PageSection>
  </PageLayout>
  <p v-else class="aside" role="status">{{ error ? errorMessage(error) : words.loading }}</p>
</template>

<style scoped>
h2 {
  font-size: var(--size-xl);
}
</style>
