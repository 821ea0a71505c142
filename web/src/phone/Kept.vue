<script setup lang="ts">
import { reopen } from '../outbox/draft'
import { connection, discard } from '../outbox/outbox'
import type { Entry } from '../outbox/store'
import { go } from '../shell/router'
import { relearn } from '../shell/session'
import { since } from '../words/time'
import { words } from '../words/words'
import Row from './Row.vue'

/** What is still on this phone: it waits to be sent, or was refused and can be corrected. */
defineProps<{ entries: Entry[] }>()

const stateOf = (entry: Entry) =>
  connection.value === 'sending' && entry.state === 'waiting' ? words.sending : words.entryStates[entry.state]
const askAndDiscard = (entry: Entry) => confirm(words.reallyDiscard) && discard(entry)

/** Open the form with what was refused: it is sent again under the same key. */
async function correct({ form, key }: Entry) {
  void relearn()
  await reopen(form!, key)
  go(form!.address)
}
</script>

<template>
  <section v-if="entries.length" :aria-label="words.onThisPhone">
    <ul aria-live="polite">
      <Row
        v-for="entry in entries"
        :key="entry.key"
        :preview="entry.attachments[0]?.preview"
        :title="entry.title"
        :note="[words.entryKinds[entry.kind], since(entry.keptAt)].join(' · ')"
        :state="stateOf(entry)"
        :tone="entry.state === 'refused' ? 'late' : 'waits'"
      >
        <p v-if="entry.body.anonymous && entry.number" class="soft">{{ words.sentAnonymously(entry.number) }}</p>
        <template v-if="entry.problem"><p class="soft">{{ entry.problem.title }}</p><p class="soft">{{ entry.problem.detail }}</p></template>
        <template #actions>
          <div v-if="entry.problem" class="actions">
            <button v-if="entry.form" type="button" class="button main" @click="correct(entry)">{{ words.correct }}</button>
            <button type="button" class="button" @click="askAndDiscard(entry)">{{ words.discard }}</button>
          </div>
        </template>
      </Row>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-4);
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
  padding: 0 var(--gap-3) var(--gap-3);
}
</style>
