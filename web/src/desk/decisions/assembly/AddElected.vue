<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { t } from '../../../decisions/assembly/words'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import RowLink from '../RowLink.vue'
import { countMembers, readRegister } from './entitled'

/** Adds an election's winners to the register of representatives. */
const props = defineProps<{ voteId: string; isCommittee: boolean }>()
const registerQuery = readRegister()
const members = computed(() => registerQuery.data.value?.members ?? [])
const isAdded = computed(() => members.value.some(({ vote_id }) => vote_id === props.voteId))
const sending = useAction()

const addWinners = () =>
  sending.run(async () => registerQuery.set(await api.post('/representatives/elected', { vote_id: props.voteId })))
</script>

<template>
  <p v-if="isAdded" role="status">
    {{ isCommittee ? t.officersAdded : t.electedAdded(countMembers(members)?.reps ?? 0) }}
    <RowLink to="representatives">{{ t.openRegister }}</RowLink>
  </p>
  <div v-else>
    <button type="button" class="button main" :disabled="sending.busy" @click="addWinners">
      {{ isCommittee ? t.addOfficers : t.addElected }}
    </button>
  </div>
  <ErrorMessage :error="sending.error" />
</template>
