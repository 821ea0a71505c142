<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { Bulletin } from '../../api/types'
import { figureWords } from '../../district/figures'
import { hasRole } from '../../session/session'
import Sheet from '../../ui/Sheet.vue'
import { RATES } from './figures'
import { t } from './words'

/** Shows the weights that a bulletin's scores use, and opens the form that changes them. */
const props = defineProps<{ bulletin: Bulletin; refresh: () => Promise<void> }>()

const WeightsForm = defineAsyncComponent(() => import('./WeightsForm.vue'))
const isEditing = ref(false)
async function finish() {
  await props.refresh()
  isEditing.value = false
}
</script>

<template>
  <section class="stack">
    <h3>{{ t.weights }}</h3>
    <dl v-if="bulletin.weights">
      <div v-for="rate in RATES" :key="rate">
        <dt>{{ figureWords.names[rate] }}</dt>
        <dd>{{ t.points(bulletin.weights[rate]) }}</dd>
      </div>
    </dl>
    <p class="soft">{{ bulletin.weights ? t.scoreHow(bulletin.minimum_volume) : t.noWeights }}</p>
    <p v-if="bulletin.frozen_at" class="soft">{{ t.frozenWeights }}</p>
    <div v-else-if="hasRole('inspector')">
      <button type="button" class="button" @click="isEditing = true">
        {{ bulletin.weights ? t.changeWeights : t.setWeights }}
      </button>
    </div>
    <Sheet v-model="isEditing" :title="t.weights"><WeightsForm :finish="finish" /></Sheet>
  </section>
</template>

<style scoped>
dl div {
  display: flex;
  justify-content: space-between;
}
</style>
