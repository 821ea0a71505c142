<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { Unreachable } from '../../api/call'
import { download } from '../../api/client'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import DiaryEntries from '../../care/round/DiaryEntries.vue'
import { todayPath } from '../../care/round/link'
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

const diaryQuery = useListQuery('/diary', undefined, { stored: redactDiary })
const downloading = useAction()
/** Shown if the server has been unreachable since the page opened. */
const cachedEntries = shallowRef<DiaryEntryView[] | null>(null)
const openedAt = Date.now()
const isUnreachable = () => diaryQuery.error.value instanceof Unreachable && diaryQuery.at.value < openedAt
watch(diaryQuery.error, async () => {
  const stored = isUnreachable() && (await loadCachedDiary())
  cachedEntries.value = stored && isUnreachable() ? stored : null
})
const EXPORT_DAYS = 90
const exportDiary = () => downloading.run(() => download(url('/diary/file', { since: localDay(-EXPORT_DAYS) })))
</script>

<template>
  <Frame :title="t.diary" :back="todayPath()">
    <template v-if="canDownload" #action>
      <button type="button" class="button plain" @click="exportDiary">{{ t.export }}</button>
    </template>
    <ErrorMessage :error="downloading.error" />
    <OutboxEntries :entries="entries.filter(({ kind, state }) => kind === 'diary' && state !== 'arrived')" />
    <template v-if="cachedEntries">
      <p class="soft" role="status">{{ t.diaryAtHand }}</p>
      <DiaryEntries :items="cachedEntries" show-addresses />
    </template>
    <Listing v-else :query="diaryQuery" :empty="!diaryQuery.data.value?.items.length" :empty-text="t.nothingWritten">
      <DiaryEntries v-slot="{ entry }" :items="diaryQuery.data.value?.items ?? []" show-addresses>
        <CorrectionForm
          v-if="entry.correctable"
          :key="entry.corrected_at ?? ''"
          :entry="entry"
          @corrected="diaryQuery.refresh"
        />
        <WithdrawalForm v-if="entry.withdrawable" :entry="entry" @withdrawn="diaryQuery.refresh" />
      </DiaryEntries>
    </Listing>
    <template #bar>
      <a class="button main" href="/diary/new">{{ t.write }}</a>
    </template>
  </Frame>
</template>
