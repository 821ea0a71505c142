<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { OfficeInvitation, PostView } from '../../api/types'
import DepartureTag from '../../decisions/departures/DepartureTag.vue'
import PrintOut from '../../print/PrintOut.vue'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import DepartureForm from './DepartureForm.vue'
import InvitationLetter from './InvitationLetter.vue'
import PostEnding from './PostEnding.vue'
import { t } from './words'

/** One winner: their post, their account, and what the user can do about its invitation. */
const props = defineProps<{ electionId: string; community: string; post: PostView; refresh: () => Promise<unknown> }>()

const pathParams = { election_id: props.electionId, person_id: props.post.person_id }
const collecting = useAction()
const letter = shallowRef<OfficeInvitation>()
const isLeaving = ref(false)

const state = computed(() => {
  const { is_serving, ended_on, is_active, account_kept } = props.post
  if (!is_serving) return ended_on ? t.left(formatFullDate(ended_on)) : t.notServing
  if (!is_active) return t.waiting
  return account_kept ? t.kept : t.active
})
const hint = computed(() => {
  const { invite_by, is_active, is_yours, is_serving } = props.post
  if (invite_by === 'collected') return is_active ? t.takeBackHow : t.collectHow
  return is_yours && is_serving && !is_active ? t.cannotCollect : ''
})

const issue = () => api.post(url('/elections/{election_id}/term/posts/{person_id}/invitations', pathParams))
const collect = () => collecting.run(async () => navigate(`/invitation${new URL((await issue()).link).hash}`))

async function prepareLetter() {
  letter.value = await issue()
  await props.refresh()
}

async function onLeft() {
  isLeaving.value = false
  await props.refresh()
}
</script>

<template>
  <li class="office-row">
    <div>
      <p>
        <strong>{{ post.name }}</strong>
        · {{ t.posts[post.post] }} ·
        <span :class="post.is_serving ? ['office-state', { done: post.is_active }] : 'soft'">{{ state }}</span>
        <DepartureTag :departure="post.departure" />
      </p>
      <p v-if="post.ended_for" class="soft">{{ post.ended_for }}</p>
      <PostEnding
        v-if="post.ending"
        :election-id="electionId"
        :person-id="post.person_id"
        :ending="post.ending"
        @done="refresh"
      />
      <p v-for="{ at, way, by } in post.invitations" :key="at" class="soft">
        {{ t.issued[way](by, formatDateTime(at)) }}
      </p>
      <p v-if="hint" class="soft">{{ hint }}</p>
      <ErrorMessage :error="collecting.error" />
    </div>
    <div class="wrap">
      <button
        v-if="post.invite_by === 'collected'"
        type="button"
        class="button"
        :class="{ main: !post.is_active }"
        :disabled="collecting.busy"
        @click="collect"
      >
        {{ post.is_active ? t.takeBack : t.collect }}
      </button>
      <PrintOut
        v-else-if="post.invite_by === 'letter'"
        :label="t.printLetter"
        :aria-label="`${t.printLetter} ${post.name}`"
        :prepare="prepareLetter"
      >
        <InvitationLetter v-if="letter" :community="community" :post="post" :invitation="letter" />
      </PrintOut>
      <button
        v-if="post.is_serving && !post.ending && hasRole('dispatcher')"
        type="button"
        class="button plain"
        :aria-label="`${t.endPost} ${post.name}`"
        @click="isLeaving = true"
      >
        {{ t.endPost }}
      </button>
    </div>
    <Sheet v-model="isLeaving" :title="t.endPostOf(post.name)">
      <DepartureForm :election-id="electionId" :person-id="post.person_id" @done="onLeft" />
    </Sheet>
  </li>
</template>
