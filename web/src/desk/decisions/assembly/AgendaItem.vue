<script setup lang="ts">
import { computed, ref } from 'vue'
import type { AssemblyView, DecisionAction, PointView } from '../../../api/types'
import { allows } from '../../../decisions/actions'
import { t } from '../../../decisions/assembly/words'
import ActionForm from '../../../steps/ActionForm.vue'
import type { StepSubject } from '../../../steps/schema'
import { t as stepWords } from '../../../steps/words'
import { useCategorySuggestion } from '../../../steps/work'
import { formatFullDate } from '../../../time/format'
import RowLink from '../RowLink.vue'
import WorkLine from '../WorkLine.vue'
import { percentOfPresent } from './quorum'
import { workOrderText } from './sentences'

/** An agenda item (`point`), its result and next step. An upheld objection lets a published count be corrected. */
const props = defineProps<{
  assembly: AssemblyView
  point: PointView
  actions: DecisionAction[] | undefined
  upheldObjectionId: string | undefined
}>()
const emit = defineEmits<{ changed: [] }>()
const isFormOpen = ref(false)
const suggestCategory = useCategorySuggestion()

const work = computed(() => props.assembly.work.filter(each => each.origin_id === props.point.point_id))
const nextStep = computed(() => {
  const step = ['count_hands', 'correct_hands', 'dispatch'].find(each =>
    allows(props.actions, each, props.point.point_id),
  )
  return step ? `assembly.${step}` : ''
})
const needsDispatch = computed(() => nextStep.value === 'assembly.dispatch' && !work.value.length)
const formView = computed<StepSubject>(() => {
  const { assembly_id, present } = props.assembly
  const { point_id, yes, no, abstain, resolution, question, owner, topic_id } = props.point
  const hasWork = work.value.length > 0
  const text = hasWork ? '' : workOrderText(props.assembly, props.point)
  const actions = [{ grid: '', category: suggestCategory(`${question} ${resolution}`, owner ?? ''), text }]
  return {
    assembly_id,
    point_id,
    concerns: { topic_id },
    given: { yes, no, abstain, present, owner: t.committee, actions },
    fixed: {
      ...(props.upheldObjectionId && { objection_id: props.upheldObjectionId }),
      ...(hasWork && { further: true }),
    },
  }
})

function onDone() {
  isFormOpen.value = false
  emit('changed')
}
</script>

<template>
  <li>
    <h4>{{ point.question }}</h4>
    <p v-if="point.topic_id">
      <RowLink :to="`topic-${point.topic_id}`">{{ t.toTopic }}</RowLink>
    </p>
    <p v-if="point.doubted_subjects?.length" class="soft">{{ t.doubted }}</p>
    <template v-if="point.passed !== null">
      <p>
        <strong>{{ t.result(point.yes!, percentOfPresent(point.yes!, assembly.present!), point.passed) }}</strong>
        {{ t.others(point.no!, point.abstain!) }}
      </p>
      <progress :value="point.yes!" :max="assembly.present!" aria-hidden="true" />
      <p v-if="point.passed">{{ point.resolution }} {{ t.owner(point.owner!, formatFullDate(point.due_on!)) }}</p>
      <p v-for="(count, index) in point.earlier" :key="index" class="soft">
        {{ t.earlier(count.yes, count.no, count.abstain, count.present, count.reason) }}
      </p>
    </template>
    <p v-for="order in work" :key="order.case_id">
      {{ t.handedOn }} ·
      <WorkLine :work="order" />
    </p>
    <p v-if="needsDispatch">
      <strong>{{ t.notHandedOn }}</strong>
    </p>
    <ActionForm
      v-if="nextStep && isFormOpen"
      :key="nextStep"
      :view="formView"
      :step="nextStep"
      @done="onDone"
      @cancel="isFormOpen = false"
    />
    <button
      v-else-if="nextStep"
      type="button"
      class="button"
      :class="{ plain: work.length }"
      @click="isFormOpen = true"
    >
      {{ work.length ? stepWords.steps.add_work : stepWords.steps[nextStep] }}
    </button>
  </li>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
h4 {
  margin: 0;
  font-size: var(--size-l);
}
progress {
  width: 100%;
}
.button {
  justify-self: start;
}
</style>
