<script setup lang="ts">
import { Phone } from '@lucide/vue'
import { computed, defineAsyncComponent, provide, ref } from 'vue'
import type { CaseView } from '../../api/types'
import Facts from '../../case/Facts.vue'
import { PHONE_BAR } from '../../case/own/phoneBar'
import { addressReporter } from '../../case/own/timeline/addressReporter'
import { useOwnTitles } from '../../case/own/title'
import PhoneSteps from '../../case/steps/PhoneSteps.vue'
import ReporterForm from '../../case/steps/ReporterForm.vue'
import Timeline from '../../case/Timeline.vue'
import UnsentSteps from '../../case/UnsentSteps.vue'
import Alerts from '../../case/view/Alerts.vue'
import Records from '../../case/view/Records.vue'
import Report from '../../case/view/Report.vue'
import { useSpokenText } from '../../case/view/spoken'
import Standing from '../../case/view/Standing.vue'
import { provideCase } from '../../case/view/state'
import Offices from '../../district/offices/Offices.vue'
import { hasOwnWords } from '../../district/procedures/procedureOf'
import MatterMessages from '../../notifications/MatterMessages.vue'
import { account } from '../../session/session'
import Fold from '../../ui/Fold.vue'
import ReadAloud from '../../ui/ReadAloud.vue'
import Frame from '../Frame.vue'
import { shortenToHeading } from './heading'
import StandingCard from './StandingCard.vue'
import { t } from './words'

/** A resident's page for a case that they have reported or follow. Their next step is in the bottom bar. */
const props = defineProps<{ view: CaseView }>()
/** The action whose form is open, or empty. */
const step = defineModel<string>('step', { default: '' })

const CaseCode = defineAsyncComponent(() => import('../../signin/window/CaseCode.vue'))

/** The index in `t.stages` of the stage that a state waits for. */
const STAGES: Record<string, number> = {
  reported: 0,
  awaiting_reporter: 0,
  classified: 1,
  in_progress: 1,
  suspended: 1,
  answered: 2,
  checked: 3,
}

const state = provideCase(props, true, line => (props.view.mine ? addressReporter(line) : line))
const { names, timelineLines, text, viewForActions, toast, hideToast, onStepDone } = state
const spokenText = useSpokenText(state)
const bar = ref<HTMLElement>()
provide(PHONE_BAR, bar)

const titleOf = useOwnTitles()
const heading = computed(() => {
  const { view } = props
  const picture = view.evidence.find(({ kind }) => ['photo', 'video'].includes(kind))?.media_id
  return shortenToHeading(titleOf({ ...view, excerpt: view.text, picture }))
})
const saysMore = computed(() => !!props.view.text && text.value.trim().replace(/。$/, '') !== heading.value)
/** The stages still to come. A procedure shows its own, and only the reporter sees the last one, the confirmation. */
const stagesAhead = computed(() => {
  const first = STAGES[props.view.state]
  if (first === undefined || hasOwnWords(props.view)) return []
  return t.stages.slice(first, props.view.mine ? undefined : -1)
})

const offices = ref<{ $el: HTMLElement }>()
function showOffices() {
  offices.value?.$el.querySelector('a')?.focus({ preventScroll: true })
  offices.value?.$el.scrollIntoView()
}
</script>

<template>
  <Frame :title="heading" back="/records">
    <article class="case on-phone" @input="hideToast">
      <slot />
      <Alerts />
      <StandingCard :view="view" />
      <UnsentSteps :case-id="view.case_id" />
      <Standing />
      <ReporterForm v-if="view.mine" :case="view" :lines="timelineLines" />
      <div class="report card">
        <Report :shows-text="saysMore" />
      </div>
      <CaseCode v-if="view.shared_phone && account?.shares_number" :case-id="view.case_id" />
      <ReadAloud :text="spokenText" />
      <Timeline v-if="timelineLines.length" :lines="timelineLines" :ahead="stagesAhead" class="card" />
      <PhoneSteps v-model="step" :view="viewForActions" :order="undefined" :title="text" @done="onStepDone" />
      <Facts :view="view" :subject="view" :names="names" class="card" />
      <Offices ref="offices" :place="view.confidential ? '' : view.grid" />
      <Records />
      <Fold class="card messages unprinted" :label="t.messages">
        <MatterMessages :matter-id="view.case_id" :number="view.number" />
      </Fold>
    </article>
    <template #bar>
      <p class="toast" role="status">{{ toast }}</p>
      <div ref="bar" class="requests">
        <button type="button" class="button ring" @click="showOffices">
          <Phone />
          {{ t.ring }}
        </button>
      </div>
    </template>
  </Frame>
</template>

<style scoped>
.case,
.report {
  position: relative;
  display: grid;
  align-content: start;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.case :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
}
.case :deep(dt) {
  padding-top: 0.125em;
  font-size: var(--size-s);
}
.case :deep(dl .number) {
  flex-wrap: wrap;
  row-gap: 0;
}
.case :deep(dl .number dd) {
  font-size: min(1em, 5.5vw);
}
.report:empty {
  display: none;
}
.messages {
  display: block;
  padding-block: var(--gap-1);
}
.requests {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.requests > :deep(*) {
  flex: 1 1 min-content;
}
.requests :deep(.button) {
  min-height: 3.25rem;
}
.requests :deep(.choice .button) {
  padding-inline: var(--gap-1);
  white-space: nowrap;
}
/* Beside a request, the phone gives way to it. */
.requests > .ring:not(:only-child) {
  flex: none;
  flex-direction: column;
  gap: 0;
  padding-inline: 10px;
  font-size: min(var(--size-s), 16px);
}
.ring .lucide {
  font-size: 1.25em;
}
.toast {
  position: absolute;
  right: var(--gap-4);
  bottom: 100%;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
.toast:empty {
  display: none;
}
</style>
