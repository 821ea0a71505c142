<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../api/listQuery'
import { url } from '../api/routes'
import type { MessageView } from '../api/types'
import { formatDateTime } from '../time/format'
import Listing from '../ui/Listing.vue'
import { inChinese, withCentre, words } from '../words/words'

/** Every message that the user has had about one matter, newest first. The slot follows each text. */
const props = defineProps<{ matterId: string; number: string }>()
defineSlots<{ default?(props: { message: MessageView }): unknown }>()

const messagesQuery = useListQuery(url('/messages', { everything: true, case_id: props.matterId }))
const messages = computed(() => messagesQuery.data.value?.items.filter(({ number }) => number === props.number) ?? [])
</script>

<template>
  <Listing :query="messagesQuery" :empty="!messages.length" :empty-text="words.noMessages">
    <ol>
      <li v-for="message in messages" :key="message.message_id">
        <time class="soft" :datetime="message.at">{{ formatDateTime(message.at) }}</time>
        <p>
          {{ inChinese() ? withCentre(message.text_zh) : message.text_en }}
          <slot :message="message" />
        </p>
      </li>
    </ol>
  </Listing>
</template>

<style scoped>
ol {
  display: grid;
  gap: var(--gap-3);
  overflow-wrap: anywhere;
}
</style>
