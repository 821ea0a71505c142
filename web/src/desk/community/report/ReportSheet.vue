<script setup lang="ts">
import type { CommunityReport, ReportContent } from '../../../api/types'
import Letterhead from '../../../district/Letterhead.vue'
import { nameOfCode } from '../../../district/names'
import Closing from '../../../print/Closing.vue'
import { formatFullDate } from '../../../time/format'
import { localized } from '../../../words/words'
import Lines from './Lines.vue'
import { publicAddress } from './periods'
import { t } from './words'

/** A report on paper. Unless it is `posted`, it is marked as a draft. */
defineProps<{ community: string; content: ReportContent; posted?: CommunityReport }>()
</script>

<template>
  <section>
    <Letterhead />
    <h1>
      {{ nameOfCode(community) }}
      <br />
      {{ localized(content.title) }}{{ posted ? '' : t.draftMark }}
    </h1>
    <p>{{ t.covers(formatFullDate(content.first_day), formatFullDate(content.last_day)) }}</p>
    <p v-if="posted?.withdrawal_reason">{{ t.withdrawn(posted.withdrawal_reason) }}</p>
    <template v-for="each in content.sections" :key="each.subject">
      <h2 v-if="each.lines.length || each.text">{{ localized(each.title) }}</h2>
      <Lines class="lines" :lines="each.lines" />
      <p v-if="each.text">{{ each.text }}</p>
    </template>
    <Closing v-if="posted" :to="publicAddress(posted)" :community="community" :issued-at="posted.posted_at">
      {{ t.display(formatFullDate(posted.posted_at), formatFullDate(posted.posted_until)) }}
      <br />
      {{ t.ask }}
    </Closing>
  </section>
</template>

<style scoped>
h2 {
  margin-top: 5mm;
  font-size: 15pt;
  break-after: avoid;
}
.lines {
  font-size: 12pt;
  break-inside: avoid;
}
</style>
