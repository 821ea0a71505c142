<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, Petition, ProceedingView } from '../../api/types'
import { nameOfCode, readNames } from '../../district/names'
import { hasRole } from '../../session/session'
import { addDays, localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Sheets from './Sheets.vue'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import { t } from './words'

/** A petition's statutory dates, its leader, its papers and its steps. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ view: ProceedingView; caseView: CaseView }>()
const emit = defineEmits<{ done: [] }>()

const LeaderForm = defineAsyncComponent(() => import('./LeaderForm.vue'))
const OriginForm = defineAsyncComponent(() => import('./OriginForm.vue'))
const ReviewForm = defineAsyncComponent(() => import('./ReviewForm.vue'))
const NOTICE_DAYS = 15
const UNANSWERED = ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended']
void readNames()

const petition = computed<Partial<Petition>>(() => props.view.proceeding.petition ?? {})
const stage = computed(() => petition.value.stage ?? 'first')
const isUnanswered = computed(() => UNANSWERED.includes(props.caseView.state))
const noticeBy = computed(() => addDays(props.caseView.reported_at, NOTICE_DAYS))
const isOverdue = computed(() => (petition.value.accepted_on ? petition.value.answer_by! : noticeBy.value) < localDay())
/** A department cannot open the other stages, which are not its cases. */
const showsLinks = !hasRole('department')
const buttons = computed(() =>
  Object.entries({
    accept_petition: t.accept,
    request_petition_review: t.askReview[stage.value],
    name_petition_leader: t.nameLeader,
    link_petition: t.link,
  }).filter(([step]) => allows(props.view, step)),
)
const openStep = ref('')
const listeners = {
  cancel: () => (openStep.value = ''),
  done() {
    openStep.value = ''
    emit('done')
  },
}
</script>

<template>
  <!-- Those who see only the progress get no findings, and no record to judge by. -->
  <div v-if="view.findings?.length" class="stack">
    <div>
      <h2>{{ t.stages[stage] }}</h2>
      <p v-if="petition.accepted_on">
        {{ t.accepted(formatFullDate(petition.accepted_on), nameOfCode(petition.accepted_by)) }}
      </p>
      <p v-else>{{ isUnanswered ? t.noticeBy(formatFullDate(noticeBy)) : t.noNotice }}</p>
      <template v-if="isUnanswered">
        <p v-if="petition.answer_by">
          {{ t.answerBy(formatFullDate(petition.answer_by)) }}
          {{ petition.extended_days ? t.extendedBy(petition.extended_days) : '' }}
        </p>
        <p v-if="isOverdue" class="notice late">{{ t.overdue }}</p>
        <p v-for="code in petition.answered_before" :key="code">{{ t.otherReviewer(nameOfCode(code)) }}</p>
      </template>
      <p v-if="petition.leader_post">{{ t.leaderIs(petition.leader_post) }}</p>
      <p v-if="showsLinks" class="wrap unprinted">
        <a v-if="petition.origin_case_id" :href="`/cases/${petition.origin_case_id}`">{{ t.openOrigin }}</a>
        <a v-if="petition.review_of" :href="`/cases/${petition.review_of}`">{{ t.openEarlier }}</a>
        <a v-if="petition.review_id" :href="`/cases/${petition.review_id}`">{{ t.openReview }}</a>
      </p>
    </div>
    <BarForm v-if="openStep">
      <OriginForm v-if="openStep === 'link_petition'" :view="view" v-on="listeners" />
      <ReviewForm v-else-if="openStep === 'request_petition_review'" :view="view" @cancel="listeners.cancel" />
      <LeaderForm
        v-else
        :view="view"
        :accepts="openStep === 'accept_petition'"
        :is-backlog="!!caseView.traits?.flags?.includes('backlog')"
        v-on="listeners"
      />
    </BarForm>
    <div v-else class="wrap unprinted">
      <BarButtons
        v-if="buttons.length"
        v-slot="{ main }"
        :rank="allows(view, 'accept_petition') ? 'procedure' : 'none'"
      >
        <button
          v-for="[step, label] in buttons"
          :key="step"
          type="button"
          class="button"
          :class="{ main: main && step === 'accept_petition' }"
          @click="openStep = step"
        >
          {{ label }}
        </button>
      </BarButtons>
      <Sheets :view="view" :case-view="caseView" :is-answered="!isUnanswered" />
    </div>
  </div>
</template>
