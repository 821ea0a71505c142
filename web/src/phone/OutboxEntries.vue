<script setup lang="ts">
import type { UpdateDetails } from '../api/types'
import { reopenDraft } from '../forms/draftStorage'
import { discard, pauseEntry, separateFiles } from '../outbox/editing'
import { connection, isFileOverLimit, resumeEntry } from '../outbox/outbox'
import { t } from '../outbox/words'
import { navigate } from '../router/router'
import { reloadReferenceData } from '../session/session'
import type { Entry } from '../storage/store'
import { formatRelative } from '../time/format'
import ListRow from '../ui/ListRow.vue'
import { words } from '../words/words'

/** Lists outbox entries. Those that are waiting or were refused can be edited or deleted. */
defineProps<{ entries: Entry[] }>()

const isSending = (entry: Entry) => connection.value === 'sending' && entry.state === 'waiting'
const isPaused = ({ state, problem }: Entry) => state === 'refused' && !problem
function formatState(entry: Entry): string {
  if (isSending(entry)) return words.sending
  return isPaused(entry) ? words.held : words.entryStates[entry.state]
}
/** An entry without text already has its kind as its title. */
const formatDetails = ({ kind, title, keptAt, body }: Entry) =>
  [
    kind === 'update' && (body.details as UpdateDetails | undefined)?.name,
    words.entryKinds[kind],
    formatRelative(keptAt),
  ]
    .filter(each => each && each !== title)
    .join(' · ')

async function confirmDiscard(entry: Entry) {
  const question = entry.unanswered?.length ? t.reallyDiscardSent : t.reallyDiscard
  if (confirm(separateFiles(entry).length ? t.filesGoToo + question : question)) await discard(entry)
}

/** Reopen an entry in its form. It is not sent while it is being edited. */
async function editEntry(entry: Entry) {
  if (entry.problem) void reloadReferenceData()
  if (await pauseEntry(entry)) navigate(entry.form!.address, 'pushState', await reopenDraft(entry.form!, entry.key))
}
</script>

<template>
  <section v-if="entries.length" :aria-label="t.onThisPhone">
    <ul aria-live="polite">
      <ListRow
        v-for="entry in entries"
        :key="entry.key"
        :preview="entry.attachments[0]?.preview"
        :title="entry.title"
        :note="formatDetails(entry)"
        :state="formatState(entry)"
        :tone="entry.state === 'refused' ? 'late' : 'waits'"
      >
        <p v-if="entry.body.anonymous && entry.number" class="soft">{{ t.sentAnonymously(entry.number) }}</p>
        <p v-if="entry.isRepeat">
          <a :href="`/cases/${entry.caseId}`">{{ t.repeated }}</a>
        </p>
        <p v-if="isFileOverLimit(entry)" class="soft">{{ entry.attachments.length ? t.fileWaits : t.fileLeftOut }}</p>
        <template v-else-if="entry.problem">
          <p class="soft">{{ entry.problem.title }}</p>
          <p class="soft">{{ entry.problem.detail }}</p>
        </template>
        <template #actions>
          <div v-if="entry.state !== 'arrived'" class="wrap actions">
            <button
              v-if="entry.form"
              type="button"
              class="button"
              :class="{ main: entry.state === 'refused' }"
              @click="editEntry(entry)"
            >
              {{ entry.problem ? words.correct : words.change }}
            </button>
            <button
              v-if="isPaused(entry) || (isFileOverLimit(entry) && entry.attachments.length)"
              type="button"
              class="button"
              @click="resumeEntry(entry)"
            >
              {{ entry.problem ? words.tryAgain : words.sendUnchanged }}
            </button>
            <button type="button" class="button" @click="confirmDiscard(entry)">{{ words.discard }}</button>
          </div>
          <div v-else-if="entry.body.anonymous" class="wrap actions">
            <button type="button" class="button" @click="discard(entry)">{{ t.forget }}</button>
          </div>
        </template>
      </ListRow>
    </ul>
  </section>
</template>

<style scoped src="./rows.css" />

<style scoped>
.actions {
  padding: 0 var(--gap-3) var(--gap-3);
}
</style>
