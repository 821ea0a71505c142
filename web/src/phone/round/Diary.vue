<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { readList } from '../../api/answers'
import { Unreachable } from '../../api/call'
import { download } from '../../api/client'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import DiaryEntries from '../../care/round/DiaryEntries.vue'
import { t } from '../../care/round/words'
import { canDownload } from '../../lib/capabilities'
import { entries } from '../../outbox/outbox'
import { redactDiary, loadCachedDiary } from '../../place/offlineLedger'
import { localDay } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import CorrectionForm from './CorrectionForm.vue'
import WithdrawalForm from './WithdrawalForm.vue'

const diaryQuery = readList('/diary', undefined, { stored: redactDiary })
const downloading = useAction()
/** Shown if the server has been unreachable since the page opened. */
const cachedEntries = shallowRef<DiaryEntryView[] | null>(null)
const openedAt = Date.now()
const isUnreachable = () => diaryQuery.problem.value instanceof Unreachable && diaryQuery.at.value < openedAt
watch(diaryQuery.problem, async () => {
  const stored = isUnreachable() && (await loadCachedDiary())
  cachedEntries.value = stored && isUnreachable() ? stored : null
})
const EXPORT_DAYS = 90
const exportDiary = () => downloading.run(() => download(url('/diary/file', { since: localDay(-EXPORT_DAYS) })))
</script>

<template>
  <Frame back="/today">
    <h1>{{ t.diary }}</h1>
    <button v-if="canDownload" type="button" class="button plain" @click="exportDiary">{{ t.export }}</button>
    <ErrorMessage :error="downloading.error" />
    <OutboxEntries :entries="entries.filter(({ kind, state }) => kind === 'diary' && state !== 'arrived')" />
    <template v-if="cachedEntries">
      <p class="soft" role="status">{{ t.diaryAtHand }}</p>
      <DiaryEntries :items="cachedEntries" show-addresses />
    </template>
    <Listing v-else :reading="diaryQuery" :empty="!diaryQuery.answer.value?.items.length" :nothing="t.nothingWritten">
      <DiaryEntries v-slot="{ entry }" :items="diaryQuery.answer.value?.items ?? []" show-addresses>
        <CorrectionForm
          v-if="entry.correctable"
          :key="entry.corrected_at ?? ''"
          :entry="entry"
          @corrected="diaryQuery.refresh"
        />
        <WithdrawalForm v-if="entry.withdrawable" :entry="entry" @withdrawn="diaryQuery.refresh" />
      </DiaryEntries>
    </Listing>
  </Frame>
</template>
