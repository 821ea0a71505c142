<script setup lang="ts">
import { computed, type Component } from 'vue'
import { refreshAll } from '../../api/answers'
import { readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { hasRole } from '../../session/session'
import Sheet from '../../ui/Sheet.vue'
import Frame from '../Frame.vue'
import Agreements from './Agreements.vue'
import Chart from './Chart.vue'
import Funds from './Funds.vue'
import { provideStepDialog } from './stepDialog'
import './organisation.css'
import Party from './Party.vue'
import Reorganisations from './Reorganisations.vue'
import StepForm from './StepForm.vue'
import Tasks from './Tasks.vue'
import { t } from './words'

/** The organisation in parts; the address names one, and after a slash what is chosen in it. */
const PLANNERS = ['dispatcher', 'inspector', 'clerk', 'committee']
const PARTS: Record<string, [Component, string[]]> = {
  tasks: [Tasks, ['department', 'committee']],
  chart: [Chart, [...PLANNERS, 'department']],
  reorganisations: [Reorganisations, PLANNERS],
  funds: [Funds, PLANNERS],
  agreements: [Agreements, ['clerk', 'committee']],
  party: [Party, ['clerk', 'committee', 'department']],
}
const mine = Object.keys(PARTS).filter(name => PARTS[name]![1].some(hasRole))
const { chosen, choose } = useChoice()
const part = computed(() => mine.find(name => name === chosen.value.split('/')[0]) ?? mine[0] ?? 'chart')
const { step, sending } = provideStepDialog()
void readNames(true)

function done() {
  step.value = null
  refreshAll()
}
</script>

<template>
  <Frame :title="t.title">
    <div class="stack organisation">
      <nav class="wrap unprinted" :aria-label="t.title">
        <button v-for="name in mine" :key="name" type="button" class="button plain" :aria-current="name === part ? 'page' : undefined" @click="choose(name)">{{ t.parts[name] }}</button>
      </nav>
      <p v-if="sending.error" class="notice bad" role="alert">{{ sending.error }}</p>
      <Reorganisations v-if="part === 'reorganisations'" :chosen="chosen.split('/').slice(1)" @choose="choose(['reorganisations', ...$event].join('/'))" />
      <component :is="PARTS[part]![0]" v-else />
    </div>
    <Sheet :model-value="!!step" :title="step?.title ?? ''" @update:model-value="step = null">
      <StepForm v-if="step" :step="step" @done="done" />
    </Sheet>
  </Frame>
</template>

<style scoped>
nav {
  gap: 0;
  border-bottom: 1px solid var(--line);
}
nav .button.plain {
  border-radius: 0;
  color: var(--ink-soft);
}
nav .button[aria-current] {
  color: var(--river-deep);
  box-shadow: inset 0 -3px var(--river);
}
</style>
