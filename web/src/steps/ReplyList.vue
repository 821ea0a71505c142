<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api } from '../api/client'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { hasRole } from '../session/session'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { t } from './words'

/** Lists the user's and the district's saved replies, and offers to save the current text. */
const props = defineProps<{ text: string }>()
const emit = defineEmits<{ chosen: [reply: string] }>()

const isShared = ref(hasRole('operator'))
const sending = useAction({ concurrent: true })
const repliesQuery = useQuery(() => '/replies')
const savedReplies = computed(() => repliesQuery.data.value?.items ?? [])
const isTextNew = computed(
  () => !!props.text.trim() && !savedReplies.value.some(reply => reply.text === props.text.trim()),
)

async function sendAndRefresh(request: Promise<unknown>) {
  await sending.run(() => request)
  await repliesQuery.refresh()
}
const saveReply = () => sendAndRefresh(api.post('/replies', { text: props.text.trim(), shared: isShared.value }))
const deleteReply = (id: string) => sendAndRefresh(api.post(url('/replies/{reply_id}/removal', { reply_id: id }), {}))
</script>

<template>
  <ul>
    <li v-for="reply in savedReplies" :key="reply.reply_id">
      <button type="button" class="reply" @click="emit('chosen', reply.text)">
        {{ reply.text }}
        <small v-if="reply.shared" class="soft">{{ t.ofDistrict }}</small>
      </button>
      <button
        v-if="reply.editable"
        type="button"
        class="button plain"
        :aria-label="t.remove(reply.text)"
        @click="deleteReply(reply.reply_id)"
      >
        ×
      </button>
    </li>
  </ul>
  <p v-if="!savedReplies.length" class="soft" data-empty>{{ t.noReplies }}</p>
  <!-- Not a form, because this list can be nested in one. -->
  <div v-if="isTextNew" class="keep">
    <p class="new">{{ text }}</p>
    <label v-if="hasRole('operator')" class="tick">
      <input v-model="isShared" type="checkbox" />
      {{ t.forDistrict }}
    </label>
    <button type="button" class="button" @click="saveReply">{{ t.keepReply }}</button>
  </div>
  <ErrorMessage :error="sending.error" />
</template>

<style scoped>
li {
  display: flex;
  align-items: center;
  border-top: 1px solid var(--line);
}
.plain {
  flex: none;
  padding: 0;
  width: var(--touch);
}
.reply {
  flex: 1;
  min-height: var(--touch);
  padding: var(--gap-2);
  border: 0;
  border-radius: var(--round);
  background: none;
  text-align: left;
  white-space: pre-wrap;
  cursor: pointer;
}
.reply:hover {
  background: var(--river-pale);
}
small {
  margin-left: var(--gap-3);
}
.keep {
  display: grid;
  gap: var(--gap-2);
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.new {
  color: var(--ink-soft);
  white-space: pre-wrap;
}
</style>
