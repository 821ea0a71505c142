<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { refreshAll } from '../../../api/query'
import type { RegisterEntry } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { account } from '../../../session/session'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { readRegister } from './entitled'
import { useNames } from './names'

// The removals from the register of representatives that wait for a second person.

const registerQuery = readRegister()
const waiting = computed(() => registerQuery.data.value?.members.filter(each => each.leaving_by) ?? [])
const proposedByOthers = computed(() => waiting.value.filter(each => each.leaving_by !== account.value?.account_id))
const names = useNames(() => waiting.value.map(each => each.person_id))
const sending = useAction()
const decide = (members: RegisterEntry[], confirmed: boolean) =>
  sending.run(async () => {
    const person_ids = members.map(each => each.person_id)
    registerQuery.set(await api.post('/representatives/removals/decision', { person_ids, confirmed }))
    refreshAll()
  })
</script>

<template>
  <section v-if="waiting.length" class="card stack">
    <p role="status">{{ t.removalsWait }}</p>
    <p v-for="member in waiting" :key="member.person_id" class="wrap apart">
      {{ names.name(member.person_id) }} · {{ names.home(member.person_id) }}
      <button type="button" class="button plain" @click="decide([member], false)">{{ t.keepMember }}</button>
    </p>
    <button v-if="proposedByOthers.length" type="button" class="button" @click="decide(proposedByOthers, true)">
      {{ t.confirmRemovals(proposedByOthers.map(each => names.name(each.person_id))) }}
    </button>
    <ErrorMessage :error="sending.error || names.error()" />
  </section>
</template>
