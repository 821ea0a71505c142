<script setup lang="ts">
import { computed } from 'vue'
import type { EntitlementView } from '../../api/types'
import { t } from '../../decisions/vote/words'
import { localized } from '../../words/words'

/** Shows a ballot's owner. The server names an owner only to a proxy, or to somebody with several ballots. */
const props = defineProps<{ entitlement: EntitlementView | undefined }>()
const flats = computed(() => {
  const area = props.entitlement?.area_hundredths_m2
  return [...(props.entitlement?.owner?.addresses ?? []).map(localized), ...(area ? [`${area / 100} m²`] : [])]
})
</script>

<template>
  <p v-if="entitlement?.owner" class="owner">
    <b>{{ entitlement.by_mandate ? t.ballotOf(entitlement.owner.names) : t.ownBallot }}</b>
    <span>{{ flats.join(' · ') }}</span>
  </p>
</template>

<style scoped>
.owner {
  display: grid;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--ink);
}
b {
  font-size: var(--size-l);
}
</style>
