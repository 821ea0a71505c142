<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../decisions/topics/words'

/** The button that withdraws a topic. Only whoever raised the topic sees it. */
const props = defineProps<{ topicId: string; busy: boolean }>()
const emit = defineEmits<{ confirmed: [] }>()
const topicActions = useQuery(() => url('/topics/{topic_id}/actions', { topic_id: props.topicId })).data
const canWithdraw = computed(() => topicActions.value?.actions.some(({ step }) => step === 'withdraw'))

function confirmWithdrawal() {
  if (confirm(t.reallyWithdraw)) emit('confirmed')
}
</script>

<template>
  <button v-if="canWithdraw" type="button" class="button" :disabled="busy" @click="confirmWithdrawal">
    {{ t.withdrawTopic }}
  </button>
</template>
