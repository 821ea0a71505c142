<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import type { Weights } from '../../api/types'
import { figureWords } from '../../district/figures'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import Listing from '../../ui/Listing.vue'
import { RATES } from './figures'
import { t } from './words'

/** Enters, changes or removes the district's weights. If it has none, the form starts with the suggested ones. */
const props = defineProps<{ finish: () => Promise<void> }>()

const FULL_SCORE = 100
const NONE: Weights = { response: 0, on_time: 0, resolution: 0, overall_satisfaction: 0 }
const query = useQuery(() => '/figures/assessment')
const assessment = query.data
const form = useForm({
  draft: 'weights',
  initial: () => ({ ...(assessment.value?.weights ?? assessment.value?.offered ?? NONE) }),
})
const sum = computed(() => RATES.reduce((total, rate) => total + Number(form.values[rate]), 0))

async function send(weights: Weights | null) {
  if (weights && sum.value !== FULL_SCORE) throw new Error(t.wrongSum(sum.value))
  await form.post('/figures/weights', { weights })
  await props.finish()
}
</script>

<template>
  <Listing :query="query" :empty="false" empty-text="">
    <AppForm v-if="assessment" :form="form" :action="() => send({ ...form.values })" :submit-label="t.saveWeights">
      <p class="soft">{{ t.weightsHow }}{{ assessment.weights ? '' : t.offeredHow }}</p>
      <div class="fields">
        <TextField
          v-for="rate in RATES"
          :key="rate"
          v-model="form.values[rate]"
          :name="rate"
          :label="figureWords.names[rate]"
          type="number"
          min="0"
          :max="FULL_SCORE"
          required
        />
      </div>
      <p role="status">{{ t.sum(sum) }}</p>
      <template v-if="assessment.weights" #buttons="{ disabled }">
        <button type="button" class="button plain" :disabled="disabled" @click="form.submit(() => send(null))">
          {{ t.removeWeights }}
        </button>
      </template>
    </AppForm>
  </Listing>
</template>

<style scoped>
.fields {
  display: grid;
  align-items: start;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fit, minmax(12rem, 1fr));
}
</style>
