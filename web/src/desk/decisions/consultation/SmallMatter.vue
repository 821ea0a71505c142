<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ConsultationView, SmallHearingView } from '../../../api/types'
import DoorAnswers from '../../../decisions/courtyard/DoorAnswers.vue'
import { isConsultation } from '../../../decisions/courtyard/matters'
import Summary from '../../../decisions/courtyard/Summary.vue'
import { t as courtyardWords } from '../../../decisions/courtyard/words'
import { nameOfCategory } from '../../../district/categoryName'
import DistrictPhones from '../../../district/DistrictPhones.vue'
import Letterhead from '../../../district/Letterhead.vue'
import Closing from '../../../print/Closing.vue'
import PrintOut from '../../../print/PrintOut.vue'
import { localDay, toLocalDay } from '../../../time/calendar'
import ActionMenu from '../../../ui/ActionMenu.vue'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import CorrectionForm from './CorrectionForm.vue'
import RecordForm from './RecordForm.vue'
import { t } from './words'

/** The committee's view of a consultation or a small hearing, with its link, print-outs and actions. */
const props = defineProps<{ id: string; matter: ConsultationView | SmallHearingView }>()
const emit = defineEmits<{ changed: [] }>()
/** The forms that can be opened. `door` enters answers that were collected door to door. */
type Step = 'record' | 'door' | 'correct' | 'end' | 'cancel'
const openStep = ref<Step | ''>('')
const menuSteps = computed(
  (): { [Name in Step]?: string } =>
    ({
      open: { correct: t.correct, end: t.end, cancel: t.cancel },
      closed: { correct: t.correct, cancel: t.cancel },
      announced: { correct: t.correctNotice, cancel: t.cancel },
      recorded: { record: t.correctRecord, correct: t.correctNotice },
      cancelled: {},
    })[props.matter.state],
)
const isRecordDue = computed(() => {
  const { matter } = props
  return !isConsultation(matter) && matter.state === 'announced' && toLocalDay(matter.held_at) <= localDay()
})
const toggleStep = (name: Step) => (openStep.value = openStep.value === name ? '' : name)
/** The public page needs no account; answering a consultation does. */
const publicPath = computed(
  () => `/public/${isConsultation(props.matter) ? 'consultations' : 'small-hearings'}/${props.id}`,
)
const sharePath = computed(() => (isConsultation(props.matter) ? `/courtyard/${props.id}` : publicPath.value))
const shareUrl = computed(() => location.origin + sharePath.value)
const sheets = computed(() => [
  ...(['open', 'announced'].includes(props.matter.state) ? [{ label: t.printNotice, isPoster: true }] : []),
  ...(props.matter.state === 'announced' ? [] : [{ label: t.printResult, isPoster: false }]),
])

function onStepDone() {
  openStep.value = ''
  emit('changed')
}
</script>

<template>
  <PageLayout narrow>
    <Summary :matter="matter" />
    <section v-if="!isConsultation(matter) && matter.work.length" class="stack">
      <p v-for="each in matter.work" :key="each.case_id">
        <a :href="`/cases/${each.case_id}`">{{ t.caseOfWork(each.number ?? '', nameOfCategory(each)) }}</a>
      </p>
      <p class="soft">
        {{ t.wrongWork }}
        <DistrictPhones />
      </p>
    </section>
    <label class="field">
      <span class="label">{{ t.link }}</span>
      <input class="input" readonly :value="shareUrl" @focus="($event.target as HTMLInputElement).select()" />
    </label>
    <div class="wrap">
      <button
        v-if="isRecordDue"
        type="button"
        class="button"
        :class="{ main: !openStep }"
        :aria-expanded="openStep === 'record'"
        @click="toggleStep('record')"
      >
        {{ t.record }}
      </button>
      <button
        v-if="matter.state === 'open'"
        type="button"
        class="button"
        :aria-expanded="openStep === 'door'"
        @click="toggleStep('door')"
      >
        {{ courtyardWords.door }}
      </button>
      <PrintOut v-for="{ label, isPoster } in sheets" :key="label" :label="label" :numbered="!isPoster">
        <section>
          <Letterhead />
          <Summary :matter="matter" :is-poster="isPoster" />
          <Closing :to="isPoster ? sharePath : publicPath" :community="matter.community">
            {{ isPoster && isConsultation(matter) ? t.scan : t.follow }}
          </Closing>
        </section>
      </PrintOut>
      <ActionMenu v-if="matter.state !== 'cancelled'">
        <button
          v-for="(label, name) in menuSteps"
          :key="name"
          type="button"
          class="button"
          :aria-expanded="openStep === name"
          @click="toggleStep(name)"
        >
          {{ label }}
        </button>
      </ActionMenu>
    </div>
    <h3 v-if="openStep && menuSteps[openStep]">{{ menuSteps[openStep] }}</h3>
    <RecordForm v-if="openStep === 'record' && !isConsultation(matter)" :hearing="matter" @done="onStepDone" />
    <DoorAnswers
      v-else-if="openStep === 'door' && isConsultation(matter)"
      :consultation="matter"
      @entered="emit('changed')"
    />
    <CorrectionForm
      v-else-if="openStep === 'correct' || openStep === 'end' || openStep === 'cancel'"
      :key="openStep"
      :matter="matter"
      :step="openStep"
      @done="onStepDone"
    />
  </PageLayout>
</template>
