<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { usualStep } from '../../steps/form'
import { forStep } from '../../steps/redaction'
import { t as ofConfidential } from '../confidential/words'
import Colleague from '../queue/Colleague.vue'
import { t } from '../words'

/** What can be done at a desk: the steps of one's own order, then those of the case. */
const props = defineProps<{ view: CaseView | null; order: OrderView | undefined }>()
const step = defineModel<string>({ required: true })
const emit = defineEmits<{ done: [] }>()

const isActing = computed(() =>
  [props.view, props.order].some(each => each?.actions?.some(action => action.step === step.value)),
)
/** Until the work is done, these two can urge or supervise it. */
const isSteered = computed(
  () =>
    (hasRole('dispatcher') || hasRole('inspector')) &&
    ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended'].includes(props.view?.state ?? ''),
)
const lacksRedaction = computed(
  () => !!props.view?.confidential && !props.view.redaction && allows(props.view, 'redact'),
)
const waitsFor = computed(
  () => !props.order && props.view && !usualStep(props.view) && t.roles[props.view.waits_for ?? ''],
)
</script>

<template>
  <Colleague v-if="isActing && view" :id="view.case_id" />
  <template v-else-if="!isActing">
    <h3>{{ t.mayNow }}</h3>
    <p v-if="waitsFor" class="soft">{{ t.waitsFor(waitsFor) }}</p>
    <p v-else-if="!view?.actions?.length && !order?.actions?.length && !isSteered" class="soft">{{ t.nothingLeft }}</p>
  </template>
  <p v-if="step === 'classify' && lacksRedaction" class="fault" role="status">
    {{ ofConfidential.noRedaction }}
    <button type="button" class="button" @click="step = 'redact'">{{ ofConfidential.write }}</button>
  </p>
  <Actions v-if="order" v-model="step" :view="order" @done="emit('done')" />
  <Actions v-if="view && !order?.sandbox" v-model="step" :view="forStep(view, step)" :secondary="!!(order && usualStep(order))" @done="emit('done')" />
</template>
