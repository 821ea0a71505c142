<script setup lang="ts">
import type { DiaryEntryView, EntryVersionView } from '../../api/types'
import { dayOf, moment } from '../../words/time'
import { inWords } from '../../words/words'
import { nameOfDweller } from '../care/dwellers'
import { t } from './words'

/** Entries of the diary, with who wrote them, who spoke, and what they said before a correction. */
defineProps<{ items: DiaryEntryView[]; places?: boolean }>()
const speakerOf = ({ speaker }: DiaryEntryView | EntryVersionView) => speaker && t.saidBy(nameOfDweller(speaker))
</script>

<template>
  <ul>
    <li v-for="each in items" :key="each.entry_id" class="card">
      <p class="soft">{{ moment(each.at) }} · {{ each.by }}<strong v-if="each.confidential"> · {{ t.confidential }}</strong></p>
      <p v-if="places && each.address" class="label">{{ inWords(each.address) }}</p>
      <p>{{ [each.met && t.metHow[each.met], each.heard].filter(Boolean).join('：') }}</p>
      <p v-if="each.speaker" class="soft">{{ speakerOf(each) }}</p>
      <p v-if="each.promise" class="soft">{{ t.promised }}：{{ each.promise }}（{{ t.untilDay(dayOf(each.promise_by!)) }}）</p>
      <a v-if="each.case_id" :href="`/cases/${each.case_id}`">{{ t.itsCase }}</a>
      <details v-if="each.earlier?.length" class="fold">
        <summary>{{ t.versions(each.earlier.length) }}</summary>
        <div v-for="(version, at) in each.earlier" :key="at" class="version">
          <p v-if="version.address" class="soft">{{ t.writtenAt(inWords(version.address)) }}</p>
          <p>{{ [version.met && t.metHow[version.met], version.heard].filter(Boolean).join('：') }}</p>
          <p class="soft">{{ [speakerOf(version), version.confidential && t.confidential, t.correctedBy(version.corrected_by, moment(version.corrected_at))].filter(Boolean).join(' · ') }}</p>
        </div>
      </details>
      <p v-else-if="each.corrected_at" class="soft">{{ t.correctedAt(moment(each.corrected_at)) }}</p>
      <slot :entry="each" />
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
.card {
  gap: var(--gap-1);
}
.version {
  margin-bottom: var(--gap-2);
  padding-left: var(--gap-3);
  border-left: 2px solid var(--line);
}
</style>
