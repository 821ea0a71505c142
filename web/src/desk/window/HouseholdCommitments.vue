<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { commitmentLink } from '../../care/round/link'
import { t as roundWords } from '../../care/round/words'
import Watches from '../../care/Watches.vue'
import { formatFullDate } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import { t } from './words'

/** The open watches, visits, promises and errands of the visitor's household. */
const props = defineProps<{ household: string | null }>()
const round = useQuery(() => '/round').data
const commitments = computed(
  () => round.value?.items.filter(each => props.household && each.household === props.household) ?? [],
)
</script>

<template>
  <section>
    <h3>{{ t.now }}</h3>
    <Watches :filter="household ? { household } : {}" />
    <p v-if="!household" class="soft">{{ t.nothingOpen }}</p>
    <ul class="stack">
      <LinkCard
        v-for="commitment in commitments"
        :key="commitment.commitment_id"
        :href="commitmentLink(commitment)"
        :title="commitment.confidential ? roundWords.confidential : commitment.about"
        note=""
        :state="
          commitment.errand?.office
            ? roundWords.withOffice(commitment.errand.office)
            : formatFullDate(commitment.due_on)
        "
      />
    </ul>
  </section>
</template>
