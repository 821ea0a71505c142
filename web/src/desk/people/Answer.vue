<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { AnswerDataRequestLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataRequestItem } from '../../api/types'
import { account } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** What somebody asks about their data, and the answer. A deletion takes two members of staff. */
const props = defineProps<{ request: DataRequestItem }>()
const emit = defineEmits<{ answered: [what: string, deleted: boolean] }>()

const text = ref('')
const sending = useAction()
const isDeletion = computed(() => props.request.kind === 'deletion')
const isMine = computed(() => props.request.checked_by === account.value?.account_id)
/** Nothing stands against a deletion, and this person may agree to it. */
const isFree = computed(() => !isMine.value && !props.request.still_needed.length)
const agree = computed(() =>
  !isDeletion.value ? t.isCorrected : props.request.state === 'checked' ? t.confirmDeletion : t.agreeToDeletion,
)

async function answer(agreed: boolean) {
  if (!agreed && !text.value.trim()) return void (sending.error = t.sayWhy)
  const { person_id: person, request_id: request } = props.request
  await sending.run(async () => {
    const { state } = await api.post(
      url('/people/{person_id}/data-requests/{request_id}/answer', { person_id: person, request_id: request }),
      { agreed, answer: text.value.trim() },
    )
    const isDeleted = isDeletion.value && state === 'done'
    emit('answered', isDeleted ? t.isDeleted : state === 'checked' ? t.isChecked : t.isAnswered, isDeleted)
  })
}
</script>

<template>
  <form class="asked" @submit.prevent="answer(true)">
    <div>
      <h3>{{ t.wishes[request.kind] }}</h3>
      <p v-if="request.text">{{ request.text }}</p>
      <p class="soft">{{ formatDateTime(request.asked_at) }}</p>
    </div>
    <p v-for="each in request.still_needed" :key="each" class="needed">{{ t.needed[each] }}</p>
    <p v-if="isDeletion && !request.still_needed.length" class="soft">{{ isMine ? t.otherConfirms : request.state === 'checked' ? t.confirmHow : t.deletionHow }}</p>
    <button v-if="isDeletion && isFree" class="button main" :disabled="sending.busy">{{ agree }}</button>
    <div class="field">
      <label :for="`answer-${request.request_id}`">{{ isDeletion ? t.whyNot : t.answerThem }}</label>
      <textarea :id="`answer-${request.request_id}`" v-model="text" class="input" rows="2" v-bind="AnswerDataRequestLimits.answer" />
    </div>
    <ErrorMessage :error="sending.error" />
    <button v-if="!isDeletion" class="button main" :disabled="sending.busy">{{ agree }}</button>
    <button type="button" class="button" :disabled="sending.busy" @click="answer(false)">{{ t.decline }}</button>
  </form>
</template>

<style scoped>
.asked {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--rounder);
  overflow-wrap: anywhere;
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.needed {
  color: var(--lantern);
}
</style>
