<script setup lang="ts">
import { computed, defineAsyncComponent, inject, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { OpenDanger } from '../../api/types'
import { wideScreen } from '../../router/router'
import { useNow } from '../../time/clock'
import { certaintyOf } from '../../ui/danger/certainty'
import DangerIcon from '../../ui/danger/DangerIcon.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { usePause } from '../../ui/pause'
import Sheet from '../../ui/Sheet.vue'
import { named } from '../../words/words'
import { cancelDismissal, enqueueDecisions } from '../centre/triageDecisions'
import RescuerPhone from '../danger/RescuerPhone.vue'
import { useDangerQueue } from './dangerQueue'
import { describeStatus, excerpt, formatOrigin, formatSummary, splitAtTrigger, UNCLASSIFIED_STATES } from './dangerText'
import { HAS_PAGE_ALARM } from './pageAlarm'
import RecallQuestion from './RecallQuestion.vue'
import { t } from './words'

/** The dispatcher's alarm: shows one unanswered danger with its buttons, and lists the others below it. */
const props = defineProps<{
  /** Limits the alarm to this case, and turns off the shortcuts. */
  only?: string
  /** The cases selected on the page. Among equally certain dangers, those of these cases are shown first. */
  selectedIds?: string[]
}>()
const emit = defineEmits<{ answered: [caseId: string]; asks: [isAsking: boolean] }>()

const OverLimitDangers = defineAsyncComponent(() => import('./OverLimitDangers.vue'))
const DangerGroup = defineAsyncComponent(() => import('./DangerGroup.vue'))
const CallInDanger = defineAsyncComponent(() => import('../centre/CallInDanger.vue'))

const NOTICE_MS = 15_000

const isShownByPage = !!props.only && inject(HAS_PAGE_ALARM, false)
const dangersQuery = useQuery(() => '/desks/dangers')
const {
  answeredVersions,
  unanswered,
  overLimitDangers,
  openDangers,
  current,
  others,
  pinnedId,
  hasDisplaced,
  showNext,
  certainFirst,
} = useDangerQueue(dangersQuery.data, props)
const rescueDepartment = ({ moves_to: movesTo, lead }: OpenDanger): string => movesTo ?? lead ?? ''
const heading = computed(() => {
  if (current.value?.certain === false) return t.possible
  return current.value?.status === 'suspected' ? t.suspected : t.title
})
const similarDangers = computed(() =>
  openDangers.value.filter(
    each => each.words && each.words === current.value?.words && each.community === current.value.community,
  ),
)
/** A snapshot of the similar dangers for the dialog, so that a later arrival is not answered unread. */
const dialogDangers = shallowRef<OpenDanger[]>()
const isOtherCaseSelected = computed(
  () => !!props.selectedIds?.length && !props.selectedIds.includes(current.value?.case_id ?? ''),
)
/** A dismissal that could be a mistake needs a second press. Confirming a danger never does. */
const isConfirmingDismissal = ref(false)
watch([() => current.value?.case_id, () => props.selectedIds?.join()], () => (isConfirmingDismissal.value = false))
/** Names by code, accumulated across responses because the dialog still lists answered dangers. */
const names = shallowRef(dangersQuery.data.value?.names)
watch(dangersQuery.data, answer => (names.value = { ...names.value, ...answer?.names }))
const nameOf = (code: string): string => named(names.value, code)

const { isPaused, pause } = usePause()
watch(
  () => current.value?.case_id,
  id => {
    pause()
    emit('asks', !!id)
  },
  { immediate: true },
)

// On a phone, scroll so that a danger's buttons never show without its text.
const box = ref<HTMLElement>()
watch(
  () => current.value?.case_id,
  id => {
    if (!box.value) return
    const { top, bottom } = box.value.getBoundingClientRect()
    if (top < 0 && (bottom > 0 || id === pinnedId.value)) box.value.scrollIntoView()
  },
  { flush: 'post' },
)

const clock = useNow()
const statusText = computed(() => describeStatus(current.value!, clock.value, nameOf))
const highlighted = computed(() => splitAtTrigger(current.value!))

const sending = useAction()
const isDisabled = computed(() => sending.busy || isPaused.value)
const lastDecision = shallowRef<{ danger: OpenDanger; isConfirmed: boolean; isCorrection: boolean }>()
const isAskingRecall = ref(false)
watch(lastDecision, () => (isAskingRecall.value = false), { flush: 'sync' })
// Keep the notice after a failure: it holds the only retry button.
watch(
  [lastDecision, () => sending.error || sending.busy || isAskingRecall.value],
  ([, isUnsettled], _before, onCleanup) => {
    if (isUnsettled) return
    const timer = setTimeout(() => (lastDecision.value = undefined), NOTICE_MS)
    onCleanup(() => clearTimeout(timer))
  },
)

function markAnswered(danger: OpenDanger) {
  answeredVersions.set(danger.case_id, danger.version)
  emit('answered', danger.case_id)
}

function adviseCalling(error: unknown) {
  if (!isFinalRefusal(error)) sending.error += ` ${t.callInstead}`
}

function sendAnswer(
  danger: OpenDanger,
  { isConfirmed, isCorrection = false }: { isConfirmed: boolean; isCorrection?: boolean },
) {
  void sending.run(async () => {
    try {
      await api.post(
        url(`/cases/{case_id}/danger/${isConfirmed ? 'confirmation' : 'dismissal'}`, danger),
        {},
        { keepalive: true },
      )
      markAnswered(danger)
      lastDecision.value = { danger, isConfirmed, isCorrection }
    } finally {
      refreshAll()
    }
  }, adviseCalling)
}

/** Dismiss a danger after the undo period. On its case's page it is sent at once, since the next step there needs it. */
function sendDismissal(danger: OpenDanger) {
  if (props.only) return sendAnswer(danger, { isConfirmed: false })
  const { case_id: caseId, number, version } = danger
  enqueueDecisions([{ caseId, number, version, step: 'danger/dismissal', body: {} }])
  sending.error = ''
  lastDecision.value = { danger, isConfirmed: false, isCorrection: false }
  emit('answered', caseId)
}
// Remove the notice if its danger is back, because the dismissal was undone or refused.
const isLastDangerBack = (): boolean =>
  !sending.busy && !sending.error && unanswered.value.some(each => each.case_id === lastDecision.value?.danger.case_id)
watch(isLastDangerBack, isBack => {
  if (isBack) lastDecision.value = undefined
})

function undo() {
  const { danger, isConfirmed } = lastDecision.value!
  if (isConfirmed) isAskingRecall.value = true
  else {
    cancelDismissal(danger.case_id)
    sendAnswer(danger, { isConfirmed: true, isCorrection: true })
  }
}

const confirm = () => sendAnswer(current.value!, { isConfirmed: true })

function dismiss() {
  const needsSecondPress =
    current.value!.rescue_id || isOtherCaseSelected.value || hasDisplaced.value || props.only || !wideScreen.matches
  if (!needsSecondPress || isConfirmingDismissal.value) return sendDismissal(current.value!)
  isConfirmingDismissal.value = true
  pause()
}

const whenReady = (action: () => void) => () => {
  if (current.value && !isDisabled.value) action()
}
// No other screen uses these letters, so that nobody answers a danger out of habit.
if (!props.only) {
  useKeys([
    { keys: ['d'], name: () => t.confirm, handler: whenReady(confirm) },
    { keys: ['i'], name: () => t.dismiss, handler: whenReady(dismiss) },
  ])
}
</script>

<template>
  <div v-if="!isShownByPage" class="dangers" :class="{ banner: !only }">
    <section
      v-if="current"
      ref="box"
      class="wrap danger-box"
      :data-certainty="certaintyOf(current)"
      :aria-label="t.title"
      :data-danger="current.case_id"
    >
      <DangerIcon />
      <div class="about">
        <div role="status">
          <h2>
            {{ heading }}
            <template v-if="current.rule">· {{ current.rule }}</template>
            <small v-if="openDangers.length > 1">{{ t.more(openDangers.length - 1) }}</small>
          </h2>
        </div>
        <template v-if="!only">
          <p class="text" tabindex="0">
            <span>{{ highlighted.before }}</span>
            <mark v-if="highlighted.match">{{ highlighted.match }}</mark>
            <span>{{ highlighted.after }}</span>
            <template v-if="!current.text">{{ t.noWords }}</template>
          </p>
          <p class="facts">
            {{ formatOrigin(current, nameOf) }} ·
            <a :href="`/cases/${current.case_id}`">{{ t.openCase }}</a>
          </p>
        </template>
        <p class="facts">
          <b v-if="current.transcribed">{{ t.transcribed }}</b>
          <b v-if="current.denied">{{ t.denied }}</b>
          {{ statusText }}
          <RescuerPhone
            v-if="rescueDepartment(current)"
            :department="rescueDepartment(current)"
            :community="current.community"
            :name="nameOf(rescueDepartment(current))"
          />
          {{ ' ' }}
          <b v-if="current.lacks_directions">{{ t.lacksDirections }}</b>
          <b v-else-if="current.withheld">{{ t.withheld }}</b>
        </p>
        <p v-if="selectedIds?.length && !isConfirmingDismissal" class="facts whose">
          {{ isOtherCaseSelected ? t.ofAnother : t.ofChosen }}
        </p>
        <CallInDanger v-if="!only" :key="current.case_id" :of="current.case_id" :anonymous="!!current.anonymous" />
      </div>
      <div class="answers wrap">
        <button type="button" class="button main" :disabled="isDisabled" @click="confirm">
          {{ t.confirm }}
          <KeyCap v-if="!only" of="d" />
        </button>
        <button type="button" class="button" :disabled="isDisabled || isConfirmingDismissal" @click="dismiss">
          {{ t.dismiss }}
          <KeyCap v-if="!only" of="i" />
        </button>
        <button v-if="similarDangers.length > 1" type="button" class="button" @click="dialogDangers = similarDangers">
          {{ t.together(similarDangers.length) }}
        </button>
        <button v-if="openDangers.length > 1" type="button" class="button plain" @click="showNext">{{ t.next }}</button>
      </div>
      <p v-if="isConfirmingDismissal" class="which" role="alert">
        <template v-if="current.rescue_id">{{ t.recallQuestion(current.number, excerpt(current)) }}</template>
        <template v-else>{{ isOtherCaseSelected ? t.whichOne(excerpt(current)) : t.areYouSure }}</template>
        <button type="button" class="button" :disabled="isDisabled" @click="dismiss">
          {{ t.thisOne }}
          <KeyCap v-if="!only" of="i" />
        </button>
        <button type="button" class="button plain" @click="isConfirmingDismissal = false">{{ t.leaveIt }}</button>
      </p>
    </section>
    <!-- The key scrolls the list back to its top when a new one arrives. -->
    <div
      v-if="current && others.length"
      :key="others[0]!.case_id"
      class="other-dangers"
      role="group"
      :aria-label="t.more(others.length)"
    >
      <p v-for="each in others" :key="each.case_id" class="danger-box" :data-certainty="certaintyOf(each)">
        <span :id="`danger-${each.case_id}`">
          <mark v-if="certainFirst(each, current) < 0">{{ t.newer }}</mark>
          {{ formatSummary(each, nameOf) }}
        </span>
        <button
          type="button"
          class="button plain"
          :aria-describedby="`danger-${each.case_id}`"
          @click="pinnedId = each.case_id"
        >
          {{ t.showThis }}
        </button>
      </p>
    </div>
    <Sheet
      v-if="!only && (current || dialogDangers)"
      :model-value="!!dialogDangers"
      :title="t.together(dialogDangers?.length ?? 0)"
      @update:model-value="dialogDangers = undefined"
    >
      <DangerGroup
        v-if="dialogDangers"
        :dangers="dialogDangers"
        :open="openDangers"
        :name-of="nameOf"
        @answered="markAnswered"
      />
    </Sheet>
    <div v-if="overLimitDangers.length"><OverLimitDangers :dangers="overLimitDangers" :name-of="nameOf" /></div>
    <p v-if="sending.error" class="fault line" role="alert">{{ sending.error }}</p>
    <p v-if="lastDecision" class="line" role="status">
      {{ (lastDecision.isConfirmed ? t.confirmed : t.dismissed)(lastDecision.danger.number) }}
      <a v-if="!only" :href="`/cases/${lastDecision.danger.case_id}`">{{ t.quoted(excerpt(lastDecision.danger)) }}</a>
      <RescuerPhone
        v-if="!only && lastDecision.isConfirmed && rescueDepartment(lastDecision.danger)"
        :department="rescueDepartment(lastDecision.danger)"
        :community="lastDecision.danger.community"
        :name="nameOf(rescueDepartment(lastDecision.danger))"
      />
      <a
        v-if="
          lastDecision.isCorrection ||
          (!lastDecision.isConfirmed && !UNCLASSIFIED_STATES.includes(lastDecision.danger.state))
        "
        :href="`/cases/${lastDecision.danger.case_id}`"
      >
        {{ lastDecision.isCorrection && !lastDecision.isConfirmed ? t.wayBack : t.checkDepartment }}
      </a>
      <button
        v-if="!lastDecision.isCorrection && !isAskingRecall"
        type="button"
        class="button plain"
        :disabled="isPaused"
        @click="undo"
      >
        {{ lastDecision.isConfirmed ? t.dismissInstead : t.confirmInstead }}
      </button>
    </p>
    <RecallQuestion
      v-if="lastDecision && isAskingRecall"
      class="line"
      :number="lastDecision.danger.number"
      :text="excerpt(lastDecision.danger)"
      :disabled="sending.busy"
      @keep="isAskingRecall = false"
      @recall="sendAnswer(lastDecision.danger, { isConfirmed: false, isCorrection: true })"
    />
  </div>
</template>

<style scoped>
.dangers:empty {
  display: none;
}
.dangers > section {
  gap: var(--gap-2) var(--gap-3);
  padding: var(--gap-2) var(--gap-4);
}
.banner > section {
  padding: var(--gap-2) var(--pad);
  border-left: 0;
  border-bottom: 1px var(--danger-line) var(--danger);
}
.other-dangers {
  max-height: 7rem;
  overflow: auto;
  border-top: 1px solid var(--edge);
  overflow-wrap: anywhere;
}
.other-dangers p {
  padding: 0 var(--gap-4) 0 calc(var(--pad) - 6px);
  font-size: var(--size-s);
}
.about {
  display: flex;
  flex: 1 1 16rem;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
  min-width: 0;
}
.facts {
  font-size: var(--size-s);
}
.whose {
  color: var(--danger);
}
.answers .button:not(.main):not(.plain) {
  background: var(--paper);
}
h2 {
  color: var(--danger);
  font-size: var(--size-m);
}
h2 small {
  margin-left: var(--gap-3);
  font-size: var(--size-s);
}
.text {
  max-height: 4.8em;
  overflow: auto;
  font-weight: 600;
  overflow-wrap: anywhere;
}
mark {
  background: var(--danger);
  color: var(--paper);
}
.which {
  flex-basis: 100%;
  color: var(--danger);
  font-weight: 650;
}
.line a,
.which .button {
  margin-left: var(--gap-2);
}
.line {
  padding: var(--gap-1) var(--pad);
  border-bottom: 1px solid var(--line);
}
</style>
