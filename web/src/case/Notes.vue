<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { formatDateTime } from '../time/format'
import { useBar } from './bar/bar'
import BarForm from './bar/BarForm.vue'
import NoteForm from './NoteForm.vue'
import { t } from './words'

/** 内部备注: internal notes on a case. At a desk their form opens in the bar. */
const props = defineProps<{ caseId: string }>()

const hasBar = !!useBar()
const notesQuery = useQuery(() => url('/cases/{case_id}/notes', { case_id: props.caseId }), { canWait: hasBar })
const notes = computed(() => notesQuery.data.value?.items ?? [])
const isWriting = ref(false)

function onDone() {
  isWriting.value = false
  void notesQuery.refresh()
}
</script>

<template>
  <section v-if="notesQuery.data.value" class="notes unprinted">
    <header>
      <h2>{{ t.notes }}</h2>
      <button v-if="hasBar" type="button" class="button plain" @click="isWriting = true">{{ t.writeNote }}</button>
    </header>
    <ul v-if="notes.length">
      <li v-for="note in notes" :key="note.note_id">
        <p class="soft">
          {{ note.by_name ?? t.left }} · {{ formatDateTime(note.at) }}
          <strong v-if="note.to">{{ t.handedTo(note.to_name ?? t.left) }}</strong>
        </p>
        <p class="user-text">{{ note.text }}</p>
      </li>
    </ul>
    <NoteForm v-if="!hasBar" :case-id="caseId" @done="onDone" />
    <BarForm v-else-if="isWriting"><NoteForm :case-id="caseId" @done="onDone" @cancel="isWriting = false" /></BarForm>
  </section>
</template>

<style scoped>
.notes {
  display: grid;
  gap: var(--gap-2);
}
header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
}
li strong {
  margin-left: var(--gap-3);
  color: var(--lantern);
}
</style>
