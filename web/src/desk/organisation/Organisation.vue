<script setup lang="ts">
import { computed, defineAsyncComponent, type Component } from 'vue'
import { refreshAll, useQuery } from '../../api/query'
import { readNames } from '../../district/names'
import { showsPart } from '../../district/openParts'
import { useChoice } from '../../router/choice'
import { hasRole } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Sheet from '../../ui/Sheet.vue'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import Agreements from './Agreements.vue'
import Chart from './Chart.vue'
import Funds from './Funds.vue'
import { provideStepDialog } from './stepDialog'
import './organisation.css'
import Party from './Party.vue'
import Reorganisations from './Reorganisations.vue'
import StepForm from './StepForm.vue'
import { t } from './words'

// The organisation page. The URL fragment is `part` or `part/selection`.

const Committees = defineAsyncComponent(() => import('./Committees.vue'))
const PLANNERS = ['dispatcher', 'inspector', 'clerk', 'committee']
const PARTS: Record<string, { component: Component; roles: string[]; isShown?: () => boolean }> = {
  chart: { component: Chart, roles: [...PLANNERS, 'department'] },
  committees: { component: Committees, roles: PLANNERS },
  reorganisations: { component: Reorganisations, roles: PLANNERS },
  funds: { component: Funds, roles: PLANNERS, isShown: () => showsPart('funds') },
  agreements: { component: Agreements, roles: ['clerk', 'committee'], isShown: () => showsPart('partners') },
  party: {
    component: Party,
    roles: ['clerk', 'committee', 'department'],
    isShown: () => !!offices?.value?.is_secretary && showsPart('partners'),
  },
}
const offices = PARTS.party!.roles.some(hasRole) ? useQuery(() => '/me/offices').data : null
const allowedParts = computed(() =>
  Object.keys(PARTS).filter(name => PARTS[name]!.roles.some(hasRole) && PARTS[name]!.isShown?.() !== false),
)
const rows = computed(() => allowedParts.value.map(key => ({ key, name: t.parts[key]!, hint: '' })))
const { chosen, choose } = useChoice()
const activePart = computed(() => allowedParts.value.find(name => name === chosen.value.split('/')[0]) ?? 'chart')
const { step, sending } = provideStepDialog()
void readNames(/* force */ true)

function onStepDone() {
  step.value = null
  refreshAll()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" is-menu @back="choose('')">
    <template #list><Rows :rows="rows" :chosen="activePart" @choose="choose" /></template>
    <PageLayout class="organisation">
      <p v-if="sending.error" class="notice bad" role="alert">{{ sending.error }}</p>
      <Reorganisations
        v-if="activePart === 'reorganisations'"
        :chosen="chosen.split('/').slice(1)"
        @choose="choose(['reorganisations', ...$event].join('/'))"
      />
      <component :is="PARTS[activePart]!.component" v-else />
    </PageLayout>
    <Sheet :model-value="!!step" :title="step?.title ?? ''" @update:model-value="step = null">
      <StepForm v-if="step" :step="step" @done="onStepDone" />
    </Sheet>
  </Panes>
</template>
