<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { OrderView } from '../../api/types'
import { buildingLink, householdLink, mayOpenHomes } from '../../district/links'
import { account, categories, hasRole } from '../../session/session'
import { mayRing } from '../absence/absences'
import type { DeadlineSpan } from '../course'
import Facts from '../Facts.vue'
import { isPassedToUser } from '../steering/marks'
import { useCase } from '../view/state'
import { t } from '../words'
import Deadline from './Deadline.vue'

/** A case's side rail: deadline, a pane's own content, facts and contacts. Related cases load once `isSettled`. */
defineProps<{ deadline: DeadlineSpan | null; activeOrder: OrderView | undefined; isSettled: boolean }>()

const OrderParts = defineAsyncComponent(() => import('../OrderParts.vue'))
const CallReporter = defineAsyncComponent(() => import('../handling/CallReporter.vue'))
const SupervisorActions = defineAsyncComponent(() => import('../steering/SupervisorActions.vue'))
const LocalOffices = defineAsyncComponent(() => import('../../district/offices/LocalOffices.vue'))
const EarlierCases = defineAsyncComponent(() => import('../EarlierCases.vue'))
const AssignmentAndNotes = defineAsyncComponent(() => import('../steering/AssignmentAndNotes.vue'))
const DossierButton = defineAsyncComponent(() => import('../dossier/DossierButton.vue'))

const { view, order, subject, caseId, names, hasProceeding, isCaseStaff } = useCase()
const { canSupervise, supervisedOrder, onStepDone } = useCase()
/** The page of the case's household or building. A community's staff have only their own register. */
const placeLink = computed(() => {
  const { household, building, community } = view.value ?? {}
  const ownCommunity = account.value?.community
  if (!mayOpenHomes() || (ownCommunity && ownCommunity !== community)) return undefined
  if (household) return householdLink(household)
  return building ? buildingLink(building.code) : undefined
})
/** The current definition of the case's category, unless its code has since been reused for another. */
const category = computed(() => {
  const found = categories.value.find(({ code }) => code === subject.value.category)
  const meaning = view.value?.traits?.meaning ?? order.value?.meaning
  return !meaning || meaning === (found?.traits?.meaning ?? 1) ? found : undefined
})
</script>

<template>
  <Deadline
    v-if="deadline"
    :span="deadline"
    :city-due-at="view?.city_due_at"
    :provisional="!!subject.provisional"
    :is-decided="!!view?.decision?.due_on"
    :has-own-dates="hasProceeding"
    :category="category"
  />
  <slot />
  <Facts
    is-in-rail
    :place-link="placeLink"
    :view="view"
    :subject="view ?? subject"
    :names="names"
    :is-work-open="['offered', 'signed'].includes(order?.state ?? '')"
  />
  <div class="part unprinted">
    <OrderParts v-if="activeOrder" :order="activeOrder" :names="names" />
    <CallReporter v-if="activeOrder && mayRing(view)" :order="activeOrder" :anonymous="!!view?.anonymous" />
    <details
      v-if="view?.state === 'answered' && view.waits_for === 'grid_worker' && hasRole('dispatcher')"
      class="fold"
    >
      <summary>{{ t.askTheChecker }}</summary>
      <p class="soft">{{ t.askTheCheckerHow }}</p>
      <div class="stack"><LocalOffices :place="view.grid" /></div>
    </details>
  </div>
  <SupervisorActions
    v-if="canSupervise && view"
    :view="view"
    :order="supervisedOrder"
    :names="names"
    @done="onStepDone"
  />
  <AssignmentAndNotes v-if="isSettled && order && !isPassedToUser(order)" :order="order" />
  <EarlierCases v-if="isSettled && isCaseStaff" :case-id="caseId" />
  <div v-if="view && (hasRole('archivist') || hasRole('inspector'))" class="part unprinted">
    <DossierButton :case-id="caseId" />
  </div>
</template>

<style scoped>
.part {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr);
}
.part:empty {
  display: none;
}
</style>
