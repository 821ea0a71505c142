<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { t as ofRound } from '../../care/round/words'
import Watches from '../../care/Watches.vue'
import { formatFullDate } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import { t } from './words'

/** What is open for the household of whoever stands at the window. */
const props = defineProps<{ household: string | null }>()
const round = read(() => '/round').answer
const open = computed(
  () => round.value?.items.filter(each => props.household && each.household === props.household) ?? [],
)
</script>

<template>
  <section>
    <h3>{{ t.now }}</h3>
    <Watches :of="household ? { household } : {}" />
    <p v-if="!household" class="soft">{{ t.nothingOpen }}</p>
    <ul class="stack">
      <LinkCard
        v-for="each in open"
        :key="each.commitment_id"
        :href="each.errand ? `/errands/${each.commitment_id}` : `/diary/${each.household}${each.kind === 'promise' ? `#${each.commitment_id}` : ''}`"
        :title="each.confidential ? ofRound.confidential : each.about"
        note=""
        :state="each.errand?.office ? ofRound.withOffice(each.errand.office) : formatFullDate(each.due_on)"
      />
    </ul>
  </section>
</template>
