<script setup lang="ts">
import { computed, ref, shallowReactive } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { OpenDanger } from '../../api/types'
import { certaintyOf } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import RecallQuestion from './RecallQuestion.vue'
import { t } from './words'

/** Answers several dangers at once. One missing from `open` was answered elsewhere and is left alone. */
const props = defineProps<{ dangers: OpenDanger[]; open: OpenDanger[]; nameOf: (code: string) => string }>()
const emit = defineEmits<{ answered: [danger: OpenDanger] }>()

// A danger whose grid worker was alerted is more than a suspicion, so it starts unchecked.
const checkedIds = ref(props.dangers.filter(each => each.status === 'suspected').map(each => each.case_id))
/** The answers given here by case id: true for confirmed, false for dismissed. */
const answers = shallowReactive(new Map<string, boolean>())
const isUnanswered = ({ case_id: id }: OpenDanger): boolean =>
  !answers.has(id) && props.open.some(each => each.case_id === id)
/** A danger can be answered while it is open, or again to correct an answer given here. */
const canAnswer = (danger: OpenDanger): boolean => isUnanswered(danger) || answers.has(danger.case_id)
const checkedDangers = computed(() =>
  props.dangers.filter(each => isUnanswered(each) && checkedIds.value.includes(each.case_id)),
)
const sending = useAction()
const errors = shallowReactive(new Map<string, string>())
const unansweredCount = computed(() => props.dangers.filter(isUnanswered).length)
/** The number of other open dangers, which the dialog hides. */
const unlistedCount = computed(
  () => props.open.filter(({ case_id: id }) => !props.dangers.some(each => each.case_id === id)).length,
)

/** Send one answer, and return whether its outcome is known. */
async function send(danger: OpenDanger, isConfirmed: boolean): Promise<boolean> {
  const step = isConfirmed ? 'confirmation' : 'dismissal'
  try {
    await api.post(url(`/cases/{case_id}/danger/${step}`, danger), {}, { keepalive: true })
    errors.delete(danger.case_id)
    answers.set(danger.case_id, isConfirmed)
    emit('answered', danger)
    return true
  } catch (error) {
    errors.set(danger.case_id, errorMessage(error))
    return isFinalRefusal(error)
  }
}

const answerAll = (dangers: OpenDanger[], isConfirmed: boolean) =>
  sending.run(async () => {
    const toRetry: OpenDanger[] = []
    for (const each of dangers) {
      if (canAnswer(each) && !(await send(each, isConfirmed))) toRetry.push(each)
    }
    // Retry at the end, so that one slow case does not delay the others twice.
    for (const each of toRetry) if (canAnswer(each)) await send(each, isConfirmed)
    refreshAll()
  })

/** The id of the confirmed danger for which the question "call off the rescue?" is open. */
const recallingId = ref('')
function undo(danger: OpenDanger) {
  if (answers.get(danger.case_id)) recallingId.value = danger.case_id
  else void answerAll([danger], true)
}
function recall(danger: OpenDanger) {
  recallingId.value = ''
  void answerAll([danger], false)
}
</script>

<template>
  <div class="stack">
    <p>{{ t.togetherHow }}</p>
    <ul>
      <li v-for="each in dangers" :key="each.case_id">
        <label>
          <input v-if="isUnanswered(each)" v-model="checkedIds" type="checkbox" :value="each.case_id" />
          <span>
            <DangerLabel :certainty="certaintyOf(each)" />
            {{ each.text }}
            <small class="soft">
              {{ nameOf(each.grid) }} {{ each.address }}
              <b v-if="each.status === 'alerted'">{{ t.workerKnows }}</b>
              {{ ' ' }}
              <b v-if="each.withheld">{{ t.withheld }}</b>
            </small>
            <b v-if="answers.has(each.case_id)" role="status">
              {{ (answers.get(each.case_id) ? t.confirmed : t.dismissed)(each.number) }}
            </b>
            <a v-else-if="!isUnanswered(each)" :href="`/cases/${each.case_id}`">{{ t.answeredElsewhere }}</a>
            <small v-if="errors.has(each.case_id)" class="fault" role="alert">
              {{ t.notThrough(errors.get(each.case_id)!) }}
            </small>
          </span>
        </label>
        <RecallQuestion
          v-if="recallingId === each.case_id"
          :number="each.number"
          :text="each.text || t.noWords"
          :disabled="sending.busy"
          @keep="recallingId = ''"
          @recall="recall(each)"
        />
        <button
          v-else-if="answers.has(each.case_id)"
          type="button"
          class="button plain"
          :disabled="sending.busy"
          @click="undo(each)"
        >
          {{ answers.get(each.case_id) ? t.dismissInstead : t.confirmInstead }}
        </button>
      </li>
    </ul>
    <p v-if="unansweredCount && !sending.busy && (answers.size || errors.size)" class="fault" role="status">
      {{ t.stillWaiting(unansweredCount) }}
    </p>
    <p v-if="unlistedCount" class="fault" role="status">{{ t.notListed(unlistedCount) }}</p>
    <template v-if="checkedDangers.length">
      <button type="button" class="button main" :disabled="sending.busy" @click="answerAll(checkedDangers, true)">
        {{ t.confirm }} · {{ t.reports(checkedDangers.length) }}
      </button>
      <button type="button" class="button" :disabled="sending.busy" @click="answerAll(checkedDangers, false)">
        {{ t.dismiss }} · {{ t.reports(checkedDangers.length) }}
      </button>
    </template>
  </div>
</template>

<style scoped>
li,
label {
  display: flex;
  flex: 1;
  align-items: center;
  gap: var(--gap-2);
  padding-block: var(--gap-1);
  overflow-wrap: anywhere;
}
li {
  flex-wrap: wrap;
}
.recall {
  flex-basis: 100%;
}
small {
  display: block;
}
</style>
