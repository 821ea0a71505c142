<script setup lang="ts">
import { DoorOpen } from '@lucide/vue'
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import HouseholdMatters from '../../care/history/HouseholdMatters.vue'
import { t as historyWords } from '../../care/history/words'
import { commitmentLink } from '../../care/round/link'
import Watches from '../../care/Watches.vue'
import { formatDate } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { t } from './words'

/** The open matters of the visitor's household, and its watches, regular visits and promises. */
const props = defineProps<{ household: string | null }>()
const round = useQuery(() => '/round').data
const commitments = computed(
  () =>
    round.value?.items.filter(
      each => props.household && each.household === props.household && each.kind !== 'errand' && !each.confidential,
    ) ?? [],
)
</script>

<template>
  <div class="stack">
    <HouseholdMatters v-if="household" :key="household" :household="household" />
    <PageSection v-else :heading="historyWords.open">
      <p class="soft">{{ t.nothingOpen }}</p>
    </PageSection>
    <ul v-if="commitments.length">
      <li v-for="commitment in commitments" :key="commitment.commitment_id">
        <ItemRow
          :icon="DoorOpen"
          :title="commitment.about || historyWords.kinds.visit"
          :facts="[historyWords.by(formatDate(commitment.due_on))]"
          :to="commitmentLink(commitment)"
        />
      </li>
    </ul>
    <Watches :filter="household ? { household } : {}" />
  </div>
</template>
