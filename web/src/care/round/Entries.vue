<script setup lang="ts">
import { api } from '../../api/client'
import { loadCopy } from '../../api/copies'
import type { DiaryEntryView, Doorsteps, EntryVersionView } from '../../api/types'
import { enqueue } from '../../outbox/outbox'
import { navigateWithPrefill } from '../../place/prefill'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import { formatFullDate, formatDateTime } from '../../time/format'
import { localized, words } from '../../words/words'
import { nameOfDweller } from '../dwellers'
import { reportOf } from './report'
import { t } from './words'

/** Entries of the diary, with who wrote them, who spoke, and what they said before a correction. A confidence is folded. */
defineProps<{ items: DiaryEntryView[]; places?: boolean }>()
const speakerOf = ({ speaker }: DiaryEntryView | EntryVersionView) => speaker && t.saidBy(nameOfDweller(speaker))
const promiseOf = ({ promise, promise_by: day }: DiaryEntryView | EntryVersionView) =>
  t.promisedBy(promise!, t.untilDay(formatFullDate(day!)))
const mayReport = ({ correctable, keeps, heard }: DiaryEntryView) =>
  hasRole('grid_worker') && correctable && !!heard && !keeps

async function report({ entry_id: id, heard, household, address, confidential }: DiaryEntryView) {
  if (confidential && !confirm(t.reportConfidenceSure)) return
  const homes = (await loadCopy<Doorsteps>('/round/homes'))?.answer ?? (await api.get('/round/homes').catch(() => null))
  const home = homes?.items.find(({ code }) => code === household)
  const place = home
    ? { grid: home.building ?? home.grid, home: { code: home.code, name_zh: home.name_zh, name_en: home.name_en } }
    : { address: address?.zh ?? '' }
  // The form has a draft of its own there, and does not take the phone's position: the worker has walked on.
  if (!confidential) return navigateWithPrefill(`/reports/${id}`, { text: heard, ...place })
  // The form would keep a confidence on the phone, unfolded.
  const kept = reportOf(heard, home, true)
  await enqueue({ ...kept, body: { ...(address && { address: address.zh }), ...kept.body } })
  navigate('/records')
}
</script>

<template>
  <ul>
    <li v-for="each in items" :key="each.entry_id" class="card">
      <p class="soft">{{ formatDateTime(each.at) }} · {{ each.by }}<strong v-if="each.withdrawn_at"> · {{ t.withdrawn }}</strong></p>
      <component :is="each.confidential ? 'details' : 'div'" class="fold">
        <summary v-if="each.confidential">{{ t.confidentialEntry }}</summary>
        <div class="said">
          <p v-if="places && each.address" class="label" :class="{ withdrawn: each.withdrawn_at }">{{ localized(each.address) }}</p>
          <p :class="{ withdrawn: each.withdrawn_at }">{{ [each.met && t.metHow[each.met], each.heard].filter(Boolean).join(words.colon) }}</p>
          <p v-if="each.speaker" class="soft">{{ speakerOf(each) }}</p>
          <p v-if="each.promise" class="soft">{{ promiseOf(each) }}<strong v-if="each.promise_state"> · {{ t.promiseStates[each.promise_state] }}</strong></p>
          <p v-if="each.keeps" class="soft" :class="{ withdrawn: each.withdrawn_at }"><strong>{{ t.promiseStates.kept }}</strong><template v-if="each.kept_promise">{{ words.colon }}{{ each.kept_promise }}</template></p>
          <p v-if="each.withdrawn_at">{{ t.withdrawnAt(formatDateTime(each.withdrawn_at), each.withdrawal_reason!) }}</p>
          <a v-if="each.case_id" :href="`/cases/${each.case_id}`">{{ t.itsCase }}</a>
          <button v-else-if="mayReport(each)" type="button" class="button plain" @click="report(each)">{{ each.confidential ? t.reportConfidence : t.reportIt }}</button>
          <details v-if="each.earlier?.length" class="fold">
            <summary>{{ t.versions(each.earlier.length) }}</summary>
            <div v-for="(version, at) in each.earlier" :key="at" class="version">
              <p v-if="version.address" class="soft">{{ t.writtenAt(localized(version.address)) }}</p>
              <p>{{ [version.met && t.metHow[version.met], version.heard].filter(Boolean).join(words.colon) }}</p>
              <p v-if="version.promise" class="soft">{{ promiseOf(version) }}</p>
              <p class="soft">{{ [version.keeps && t.wasKept, speakerOf(version), version.confidential && t.confidential, t.correctedBy(version.corrected_by, formatDateTime(version.corrected_at))].filter(Boolean).join(' · ') }}</p>
            </div>
          </details>
          <p v-else-if="each.corrected_at" class="soft">{{ t.correctedAt(formatDateTime(each.corrected_at)) }}</p>
          <slot :entry="each" />
        </div>
      </component>
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
.card,
.said {
  display: grid;
  gap: var(--gap-1);
}
.withdrawn {
  text-decoration: line-through;
}
.said > :deep(.plain) {
  justify-self: start;
  padding-inline: 0;
}
.version {
  margin-bottom: var(--gap-2);
  padding-left: var(--gap-3);
  border-left: 2px solid var(--line);
}
</style>
