<script setup lang="ts">
import { computed } from 'vue'
import type { EntitlementView, VoteView } from '../../api/types'
import { optionLabel, paperParts } from '../../decisions/boxes/paper'
import { t } from '../../decisions/vote/words'
import BallotOwner from './BallotOwner.vue'

/** A ballot that was not cast on this phone: by a proxy, by a co-owner or housemate, on paper or elsewhere. */
const props = defineProps<{ vote: VoteView; entitlement: EntitlementView; canRespond: boolean }>()
defineEmits<{ contradict: [] }>()
const canContradict = computed(() => props.canRespond && props.entitlement.co_owner === 'voted')
const nameChoice = (choice: string[]): string =>
  choice.map(code => optionLabel(paperParts(props.vote), code)).join(' · ')
const heading = computed(() => {
  const { read_as, proxy_choice } = props.entitlement
  if (read_as) return t.readAs(nameChoice(read_as))
  if (proxy_choice) return t.proxyCast(nameChoice(proxy_choice))
  return canContradict.value ? t.coOwnerVoted : t.usedTitle
})
</script>

<template>
  <section class="card">
    <BallotOwner :entitlement="entitlement" />
    <h2>{{ heading }}</h2>
    <template v-if="canContradict">
      <p>{{ t.coOwnerVotedHow }}</p>
      <button type="button" class="button" @click="$emit('contradict')">{{ t.contradict }}</button>
    </template>
    <p v-else>{{ (entitlement.read_as ?? entitlement.proxy_choice) ? t.misread : t.used }}</p>
  </section>
</template>
