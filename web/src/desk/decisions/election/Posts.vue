<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import type { VoteView } from '../../../api/types'
import RowLink from '../RowLink.vue'
import { stateOf } from '../words'
import { electedTwice, overlapping, POSTS, vacatedSeats, winnersOf, type Post } from './posts'
import { t } from './words'

const Elect = defineAsyncComponent(() => import('./Elect.vue'))

/** The posts of a committee, each with its elections or with a button that begins one. */
const props = defineProps<{ vote: VoteView; elections: VoteView[] }>()
const emit = defineEmits<{ begun: [] }>()
const rows = computed(() => POSTS.map(post => ({ post, rounds: overlapping(post, props.elections) })))
const next = computed(() => rows.value.find(({ rounds }) => !rounds.length)?.post)
const chosen = ref<Post>()

function open(id: string) {
  emit('begun')
  location.hash = id
}
</script>

<template>
  <section class="election" :aria-label="t.committeePosts">
    <h3>{{ t.committeePosts }}</h3>
    <p v-if="next">{{ t.postsMissing }}</p>
    <p v-for="name in electedTwice(elections)" :key="name" class="warning" role="note">{{ t.electedTwice(name) }}</p>
    <ol class="people">
      <li v-for="{ post, rounds } in rows" :key="post">
        <div class="beside">
          <strong>{{ t.posts[post] }}</strong>
          <button v-if="chosen === post" type="button" class="button plain last" @click="chosen = undefined">{{ t.notNow }}</button>
          <button v-else-if="!rounds.length" type="button" class="button last" :class="{ main: post === next && !chosen }" @click="chosen = post">{{ t.beginPost[post] }}</button>
          <button v-else-if="vacatedSeats(rounds)" type="button" class="button main last" @click="chosen = post">{{ t.beginByElection(vacatedSeats(rounds)) }}</button>
        </div>
        <div v-for="each in rounds" :key="each.vote_id" class="beside">
          <span v-if="each.vote_id === vote.vote_id">{{ t.thisElection }}</span>
          <RowLink v-else :to="each.vote_id">{{ each.title }}</RowLink>
          <span class="soft">{{ stateOf(each) }}</span>
          <span v-if="winnersOf(each).length">{{ t.winners(winnersOf(each).map(({ name }) => name)) }}</span>
          <span v-if="each.run_off && !each.followed_by" class="warning">{{ t.seatsLeft(each.run_off.seats) }}</span>
        </div>
        <Elect v-if="chosen === post" :follows="{ vote, post, vacated: vacatedSeats(rounds) }" @done="open" />
      </li>
    </ol>
  </section>
</template>
