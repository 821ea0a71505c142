<script setup lang="ts">
import { computed, ref } from 'vue'
import type { AssemblyView, PointView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import ActionForm from '../../../steps/ActionForm.vue'
import type { View } from '../../../steps/form'
import { t as ofForms } from '../../../steps/words'
import { useProposal } from '../../../steps/work'
import { formatFullDate } from '../../../time/format'
import RowLink from '../RowLink.vue'
import WorkLine from '../WorkLine.vue'
import { percent } from './quorum'
import { orderOf } from './sentences'

/** One item of the agenda: its result in words, and the step that it is ready for. `upheld` is an objection that still needs its correction. */
const props = defineProps<{ assembly: AssemblyView; point: PointView; upheld: string | undefined }>()
const emit = defineEmits<{ changed: [] }>()
const isOpen = ref(false)
const propose = useProposal()

const work = computed(() => props.assembly.work.filter(each => each.origin_id === props.point.point_id))
const step = computed(() => {
  const [{ state }, { passed }] = [props.assembly, props.point]
  if (state === 'certified') return passed ? 'assembly.dispatch' : ''
  if (state === 'open' && passed === null) return 'assembly.count_hands'
  return ['open', 'closed'].includes(state) || (state === 'published' && props.upheld) ? 'assembly.correct_hands' : ''
})
const isUnsent = computed(() => step.value === 'assembly.dispatch' && !work.value.length)
const view = computed<View>(() => {
  const { assembly_id, present } = props.assembly
  const { point_id, yes, no, abstain, resolution, question, owner } = props.point
  const isFurther = work.value.length > 0
  const text = isFurther ? '' : orderOf(props.assembly, props.point)
  const actions = [{ ...propose(`${question} ${resolution}`, owner ?? ''), text }]
  return {
    assembly_id,
    point_id,
    given: { yes, no, abstain, present, owner: t.committee, actions },
    fixed: { ...(props.upheld && { objection_id: props.upheld }), ...(isFurther && { further: true }) },
  }
})

function finish() {
  isOpen.value = false
  emit('changed')
}
</script>

<template>
  <li>
    <h4>{{ point.question }}</h4>
    <p v-if="point.topic_id"><RowLink :to="`topic-${point.topic_id}`">{{ t.toTopic }}</RowLink></p>
    <p v-if="point.doubted_subjects?.length" class="soft">{{ t.doubted }}</p>
    <template v-if="point.passed !== null">
      <p><strong>{{ t.result(point.yes!, percent(point.yes!, assembly.present!), point.passed) }}</strong> {{ t.others(point.no!, point.abstain!) }}</p>
      <progress :value="point.yes!" :max="assembly.present!" aria-hidden="true" />
      <p v-if="point.passed">{{ point.resolution }} {{ t.owner(point.owner!, formatFullDate(point.due_on!)) }}</p>
      <p v-for="(each, at) in point.earlier" :key="at" class="soft">{{ t.earlier(each.yes, each.no, each.abstain, each.present, each.reason) }}</p>
    </template>
    <p v-for="each in work" :key="each.case_id">{{ t.handedOn }} · <WorkLine :work="each" /></p>
    <p v-if="isUnsent"><strong>{{ t.notHandedOn }}</strong></p>
    <ActionForm v-if="step && isOpen" :key="step" :view="view" :step="step" @done="finish" @cancel="isOpen = false" />
    <button v-else-if="step" type="button" class="button" :class="{ plain: work.length, main: isUnsent }" @click="isOpen = true">{{ work.length ? ofForms.steps.add_work : ofForms.steps[step] }}</button>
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
  accent-color: var(--river);
}
.button {
  justify-self: start;
}
</style>
