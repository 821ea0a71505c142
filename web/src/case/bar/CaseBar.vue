<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watchEffect } from 'vue'
import { allows } from '../../api/steps'
import type { OrderView } from '../../api/types'
import { ActionForm } from '../../steps/lazyForm'
import { withInitialValues } from '../../steps/redaction'
import type { StepSubject } from '../../steps/schema'
import { useKeys } from '../../ui/keys'
import ActionBar from '../../ui/layout/ActionBar.vue'
import BarMenu from '../../ui/layout/BarMenu.vue'
import { t as confidentialWords } from '../confidential/words'
import { useCase } from '../view/state'
import { t } from '../words'
import { useBar } from './bar'
import BarForm from './BarForm.vue'
import { chooseButtons, listOffers } from './offers'
import StepButtons from './StepButtons.vue'

/** The bar below a case: the user's steps or a pane's buttons, a menu of the other steps, and the open form. */
const props = defineProps<{ activeOrder: OrderView | undefined; without: string[] | undefined }>()
/** The step whose form is open, or empty. */
const step = defineModel<string>({ required: true })
const emit = defineEmits<{ done: [step: string, receipt: unknown] }>()
defineSlots<{ default?(): unknown; menu?(): unknown }>()

const IncidentCompletion = defineAsyncComponent(() => import('../incident/IncidentCompletion.vue'))

const { view, order, viewForActions, withoutReplacedSteps } = useCase()
const { buttonArea, formArea, openForms, hasPaneButtons } = useBar()!
const stepButtons = ref<unknown>()
watchEffect(() => (hasPaneButtons.value = !stepButtons.value))

const allOffers = computed(() => {
  const subjects: StepSubject[] = props.activeOrder ? [withoutReplacedSteps(props.activeOrder)] : []
  if (viewForActions.value && !order.value?.sandbox) subjects.push(withInitialValues(viewForActions.value, step.value))
  return listOffers(subjects)
})
const offers = computed(() => allOffers.value.filter(offer => !props.without?.includes(offer.step)))
const chosen = computed(() => chooseButtons(offers.value))
const buttons = computed(() => (hasPaneButtons.value ? [] : chosen.value.buttons))
const menuOffers = computed(() => offers.value.filter(offer => !buttons.value.includes(offer)))
const openOffer = computed(() => allOffers.value.find(offer => offer.step === step.value))
const lacksRedaction = computed(
  () => !!view.value?.confidential && !view.value.redaction && allows(view.value, 'redact'),
)
const idleMessage = computed(() => {
  if (hasPaneButtons.value || chosen.value.primary) return ''
  const role = !order.value && t.roles[view.value?.waits_for ?? '']
  if (role) return t.waitsFor(role)
  return offers.value.length ? '' : t.nothingLeft
})

useKeys(() =>
  buttons.value
    .filter(offer => offer.key && !openForms.value)
    .map(offer => ({ keys: [offer.key!], name: () => offer.label, handler: () => (step.value = offer.step) })),
)

function onDone(name: string, receipt: unknown) {
  step.value = ''
  emit('done', name, receipt)
}
</script>

<template>
  <div :ref="element => (formArea = element as HTMLElement)" class="form-area" />
  <BarForm v-if="openOffer" :key="step">
    <p v-if="step === 'classify' && lacksRedaction" class="fault" role="status">
      {{ confidentialWords.noRedaction }}
      <button type="button" class="button" @click="step = 'redact'">{{ confidentialWords.write }}</button>
    </p>
    <IncidentCompletion
      v-if="step === 'complete' && activeOrder && view?.incident_id === activeOrder.case_id"
      v-slot="{ end }"
      :order-id="activeOrder.order_id"
      @restored="step = ''"
      @cancel="step = ''"
    >
      <ActionForm :view="openOffer.subject" :step="step" @done="(end(), onDone(step, $event))" @cancel="step = ''" />
    </IncidentCompletion>
    <ActionForm v-else :view="openOffer.subject" :step="step" @done="onDone(step, $event)" @cancel="step = ''" />
  </BarForm>
  <ActionBar v-show="!openForms" :label="t.mayNow">
    <slot>
      <StepButtons ref="stepButtons" v-bind="chosen" @open="step = $event" />
    </slot>
    <div :ref="element => (buttonArea = element as HTMLElement)" class="button-area" />
    <p v-if="idleMessage" class="soft idle">{{ idleMessage }}</p>
    <template v-if="menuOffers.length || $slots.menu" #end>
      <BarMenu>
        <slot name="menu" />
        <button v-for="offer in menuOffers" :key="offer.step" type="button" class="button" @click="step = offer.step">
          {{ offer.label }}
        </button>
      </BarMenu>
    </template>
  </ActionBar>
</template>

<style scoped>
.button-area {
  display: contents;
}
.button-area > :deep(.main) {
  order: -1;
}
.idle {
  align-self: center;
}
/* Another part of the case has a step for the user. */
.button-area:not(:empty) + .idle {
  display: none;
}
.form-area {
  /* The case's heading stays in sight. */
  max-height: max(50vh, 100vh - 14rem);
  overflow: auto;
  padding: var(--gap-4) var(--pad) 0;
  border-top: 1px solid var(--line);
  background: var(--paper);
  box-shadow: var(--lift);
  overscroll-behavior: contain;
  scroll-padding-bottom: 5rem;
}
.form-area:empty {
  display: none;
}
.form-area > :deep(.bar-form) {
  display: grid;
  gap: var(--gap-3);
  max-width: 46rem;
  outline: 0;
  grid-template-columns: minmax(0, 1fr);
}
.form-area :deep(.form) {
  gap: var(--gap-3);
}
.form-area :deep(.form-buttons) {
  position: sticky;
  bottom: 0;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
  background: var(--paper);
}
</style>
