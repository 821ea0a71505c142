<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url, type Body, type Target } from '../../api/routes'
import type { PersonRevealed, RecordSatisfied } from '../../api/types'
import { stepWordsOf } from '../../district/procedures/steps/words'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import CasePane from '../queue/CasePane.vue'
import { t } from './words'

const DeskSteps = defineAsyncComponent(() => import('../../case/steps/DeskSteps.vue'))
const Actions = defineAsyncComponent(() => import('../../steps/Actions.vue'))

/** One return visit: shows the reporter's number and records their verdict. A pending check comes first. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [notice: string] }>()

const casePane = ref<InstanceType<typeof CasePane>>()
const view = computed(() => casePane.value?.view)
const reporter = ref<PersonRevealed | null>(null)
const form = useForm({ draft: false, initial: { channel: 'phone' as RecordSatisfied['channel'] }, keepValues: true })
const { values } = form
const openStep = ref('')
const revealing = useAction()

const own = computed(() => view.value && stepWordsOf(view.value))
const allowedSteps = computed(() => new Set(view.value?.actions?.map(each => each.step)))

const reveal = () =>
  revealing.run(async () => {
    reporter.value ??= await api.post(url('/cases/{case_id}/contact', { case_id: props.id }))
  })

async function recordOutcome<T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>, notice: string) {
  await form.post<T>(path, body, { version: view.value!.version })
  emit('done', notice)
}

/** Such low scores need confirming: they are rare for a solved case, and staff cannot change a rating. */
const MAX_DOUBTFUL_SCORE = 2

function recordSatisfied(score: number) {
  const label = t.scores[score - 1]!
  if (score <= MAX_DOUBTFUL_SCORE && !confirm((own.value ? t.lowServiceScoreSure : t.lowScoreSure)(label))) return
  const path = url('/cases/{case_id}/visits/satisfied', { case_id: props.id })
  void form.submit(() => recordOutcome(path, { resolved: true, score, channel: values.channel }, t.closed(label)))
}

function recordNoAnswer() {
  const path = url('/cases/{case_id}/visits/attempts', { case_id: props.id })
  const notice = t.noted((view.value!.attempts ?? 0) + 1)
  void form.submit(() => recordOutcome(path, { channel: values.channel, at: form.submittedAt() }, notice))
}

const recordUnreachable = () =>
  form.submit(() => recordOutcome(url('/cases/{case_id}/visits/unreachable', { case_id: props.id }), {}, t.unreachable))

/** Record the score, but ignore the second half of a double click, which would close the next case. */
function onScoreClick(event: MouseEvent, score: number) {
  if (event.detail <= 1) recordSatisfied(score)
}

/** Shortcuts record the outcome of a call, so they work only once the number has been revealed. */
function press(key: string) {
  if (!reporter.value || !view.value) return
  if (key === 'n') openStep.value = allowedSteps.value.has('record_dissatisfied') ? 'record_dissatisfied' : ''
  else if (key === '0') recordNoAnswer()
  else recordSatisfied(Number(key))
}
defineExpose({ reveal, press })
</script>

<template>
  <CasePane :id="id" ref="casePane">
    <template #top>
      <div
        v-if="reporter || allowedSteps.has('record_attempt') || allowedSteps.has('record_satisfied')"
        class="visit stack unprinted"
      >
        <div v-if="reporter" class="person wrap">
          <p>{{ t.calling(reporter.name ?? '') }}</p>
          <a v-if="reporter.phone" :href="`tel:${reporter.phone}`">{{ reporter.phone }}</a>
          <p v-else>{{ t.noPhone }}</p>
        </div>
        <div v-else-if="allowedSteps.has('record_attempt')" class="wrap">
          <button type="button" class="button" :class="{ main: !openStep }" :disabled="revealing.busy" @click="reveal">
            {{ t.call }}
            <KeyCap of="t" />
          </button>
          <p class="soft">{{ t.callHow }}</p>
        </div>
        <ErrorMessage :error="form.error || revealing.error" />
        <template v-if="allowedSteps.has('record_satisfied') && !openStep">
          <ChoiceField v-model="values.channel" :label="t.channel" :options="t.channels" hide-label />
          <div class="heard wrap" role="group" :aria-label="own?.rate ?? t.solved">
            <strong>{{ own?.rate ?? t.solved }}</strong>
            <button
              v-for="score in [5, 4, 3, 2, 1]"
              :key="score"
              type="button"
              class="button"
              :disabled="form.busy"
              @click="onScoreClick($event, score)"
            >
              {{ t.scores[score - 1] }}
              <KeyCap :of="String(score)" />
            </button>
          </div>
          <div class="heard wrap">
            <button
              v-if="allowedSteps.has('record_dissatisfied')"
              type="button"
              class="button"
              :disabled="form.busy"
              @click="openStep = 'record_dissatisfied'"
            >
              {{ own?.object ?? t.notSolved }}
              <KeyCap of="n" />
            </button>
            <button
              v-if="allowedSteps.has('record_attempt')"
              type="button"
              class="button"
              :disabled="form.busy"
              @click="recordNoAnswer"
            >
              {{ t.nobody }}
              <KeyCap of="0" />
            </button>
            <button
              v-if="allowedSteps.has('record_unreachable')"
              type="button"
              class="button"
              :disabled="form.busy"
              @click="recordUnreachable"
            >
              {{ t.unreachable }}
            </button>
          </div>
        </template>
      </div>
    </template>
    <template #now="{ view: caseView, replaced }">
      <DeskSteps
        v-if="caseView.state !== 'checked'"
        v-model="openStep"
        :view="caseView"
        :order="undefined"
        :without="replaced"
        @done="refreshAll"
      />
      <Actions v-else-if="openStep" v-model="openStep" :view="caseView" @done="emit('done', t.reopened)" />
    </template>
  </CasePane>
</template>

<style scoped>
.visit {
  max-width: 68rem;
  margin: 0 auto;
  padding: var(--gap-4) var(--gap-8);
  border-bottom: 1px solid var(--line);
  gap: var(--gap-2);
}
.person a {
  font-size: 1.75rem;
  font-weight: 650;
  font-variant-numeric: tabular-nums;
}
</style>
