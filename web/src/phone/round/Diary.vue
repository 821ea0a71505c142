<script setup lang="ts">
import { readList } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { save } from '../../api/save'
import { localDay } from '../../api/time'
import { CorrectEntryLimits, type DiaryPage } from '../../api/types'
import { take } from '../../desk/queue/step'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Entries from './Entries.vue'
import { said } from './words'

const diary = readList<DiaryPage>('/diary')
const sending = attempt()
const correct = (id: string, { target }: Event) =>
  sending.run(() => take(`/diary/${id}/corrections`, { heard: new FormData(target as HTMLFormElement).get('heard') }).then(diary.refresh))
</script>

<template>
  <Frame back="/today">
    <h1>{{ said.diary }}</h1>
    <button type="button" class="button plain" @click="sending.run(() => save(`/diary/file?since=${localDay(-90)}`))">{{ said.export }}</button>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <Listing :reading="diary" :empty="!diary.answer.value?.items.length" :nothing="said.nothingWritten">
      <Entries v-slot="{ entry }" :items="diary.answer.value?.items ?? []" places>
        <details v-if="entry.mine" :key="entry.heard" class="fold">
          <summary>{{ said.correct }}</summary>
          <form class="stack" @submit.prevent="correct(entry.entry_id, $event)">
            <textarea name="heard" class="input" v-bind="CorrectEntryLimits.heard" required :aria-label="said.heard" v-text="entry.heard" />
            <button class="button">{{ said.save }}</button>
          </form>
        </details>
      </Entries>
    </Listing>
  </Frame>
</template>
