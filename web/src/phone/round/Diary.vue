<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { readList } from '../../api/answers'
import { Unreachable } from '../../api/call'
import { download } from '../../api/client'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import Entries from '../../care/round/Entries.vue'
import { t } from '../../care/round/words'
import { entries } from '../../outbox/outbox'
import { storedDiary, storedEntries } from '../../place/offlineLedger'
import { localDay } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Kept from '../Kept.vue'
import Correction from './Correction.vue'
import Withdrawal from './Withdrawal.vue'

const diary = readList('/diary', undefined, { stored: storedDiary })
const sending = useAction()
/** What the device has, if the diary has not been read since the page was opened. */
const atHand = shallowRef<DiaryEntryView[] | null>(null)
const openedAt = Date.now()
const isCutOff = () => diary.problem.value instanceof Unreachable && diary.at.value < openedAt
watch(diary.problem, async () => {
  const found = isCutOff() && (await storedEntries())
  atHand.value = found && isCutOff() ? found : null
})
</script>

<template>
  <Frame back="/today">
    <h1>{{ t.diary }}</h1>
    <button type="button" class="button plain" @click="sending.run(() => download(url('/diary/file', { since: localDay(-90) })))">{{ t.export }}</button>
    <ErrorMessage :error="sending.error" />
    <Kept :entries="entries.filter(({ kind, state }) => kind === 'diary' && state !== 'arrived')" />
    <template v-if="atHand">
      <p class="soft" role="status">{{ t.diaryAtHand }}</p>
      <Entries :items="atHand" places />
    </template>
    <Listing v-else :reading="diary" :empty="!diary.answer.value?.items.length" :nothing="t.nothingWritten">
      <Entries v-slot="{ entry }" :items="diary.answer.value?.items ?? []" places>
        <Correction v-if="entry.correctable" :key="entry.corrected_at ?? ''" :entry="entry" @corrected="diary.refresh" />
        <Withdrawal v-if="entry.withdrawable" :entry="entry" @withdrawn="diary.refresh" />
      </Entries>
    </Listing>
  </Frame>
</template>
