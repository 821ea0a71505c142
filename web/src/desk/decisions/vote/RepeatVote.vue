<script setup lang="ts">
import { ref } from 'vue'
import type { VoteView } from '../../../api/types'
import NewVote from './NewVote.vue'
import { repeatTitle } from './titles'
import { t } from './words'

/** Offers to repeat a vote that missed its quorum. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ started: [] }>()
const { title, text, topic_subject, topic_id, place, places } = props.vote
const matter = {
  title: repeatTitle(title),
  text,
  subject: topic_subject ?? '',
  places: places?.length ? places : [place],
  ...(topic_id && { topic_id }),
}
const isFormOpen = ref(false)

function openNewVote(id: string) {
  emit('started')
  location.hash = id
}
</script>

<template>
  <section v-if="!vote.followed_by || isFormOpen" class="stack">
    <p>{{ t.decidedNothing }}</p>
    <NewVote v-if="isFormOpen" :matter="matter" :repeats="vote" @done="openNewVote" />
    <div v-else>
      <button type="button" class="button main" @click="isFormOpen = true">{{ t.again }}</button>
    </div>
  </section>
</template>
