<script setup lang="ts">
import { computed } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { api } from '../../api/client'
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { PublicMatter } from '../../api/types'
import { t } from '../../case/public/words'
import { account } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'

type PendingAction = 'support' | 'follow' | 'urge'

/** Buttons to join, follow or urge a public matter. An action chosen before signing in runs afterwards. */
const props = defineProps<{ matter: PublicMatter }>()
const emit = defineEmits<{ signIn: [] }>()
const pathParams = { case_id: props.matter.case_id }

const followingQuery = account.value && useQuery(() => url('/nearby/{case_id}/following', pathParams))
const following = computed(() => followingQuery?.data.value)
const isLoaded = computed(() => !followingQuery || !!following.value)
const isOpen = computed(() => !props.matter.closed_at)
const mayUrge = computed(() =>
  following.value?.follows ? following.value.may_urge : props.matter.overdue && !following.value?.urged_today,
)
const followingText = computed(() => {
  if (following.value?.mine) return t.isMine
  return following.value?.affected ? t.isAffected : t.isFollowed
})
const sending = useAction()
const error = computed(() => sending.error || (followingQuery?.error.value && errorMessage(followingQuery.error.value)))

const follow = () => api.post(url('/nearby/{case_id}/following', pathParams), {})
const ACTIONS: Record<PendingAction | 'unfollow', () => Promise<unknown>> = {
  support: () => api.post(url('/cases/{case_id}/support', pathParams), {}),
  follow,
  urge: () => follow().then(() => api.post(url('/cases/{case_id}/urging', pathParams), {})),
  unfollow: () => api.post(url('/nearby/{case_id}/following/end', pathParams), {}),
}

/** Run an action. For a signed-out visitor, remember it and ask them to sign in. */
async function runAction(action: keyof typeof ACTIONS) {
  if (!account.value) {
    history.replaceState({ wish: action }, '')
    return emit('signIn')
  }
  await sending.run(ACTIONS[action])
  refreshAll()
}

const pendingAction = history.state?.wish as PendingAction | undefined
if (pendingAction) history.replaceState(null, '')
if (pendingAction && account.value) void runAction(pendingAction)
</script>

<template>
  <div class="stack">
    <p v-if="following?.follows" role="status">
      <strong>{{ followingText }}</strong>
    </p>
    <p v-if="following?.urged_today" role="status">{{ t.urgedToday }}</p>
    <template v-if="isLoaded && isOpen">
      <button
        v-if="!following?.mine && !following?.affected"
        type="button"
        class="button main"
        :disabled="sending.busy"
        @click="runAction('support')"
      >
        {{ words.join }}
      </button>
      <template v-if="!following?.follows">
        <button type="button" class="button" :disabled="sending.busy" @click="runAction('follow')">
          {{ t.follow }}
        </button>
        <p class="soft">{{ t.followHow }}</p>
      </template>
      <template v-if="mayUrge">
        <button type="button" class="button" :disabled="sending.busy" @click="runAction('urge')">{{ t.urge }}</button>
        <p v-if="!following?.follows" class="soft">{{ t.urgeHow }}</p>
      </template>
    </template>
    <a v-if="following?.follows" class="button" :href="`/cases/${matter.case_id}`">{{ t.whole }}</a>
    <button
      v-if="following?.may_unfollow"
      type="button"
      class="button plain"
      :disabled="sending.busy"
      @click="runAction('unfollow')"
    >
      {{ following.affected ? t.takeBack : t.unfollow }}
    </button>
    <ErrorMessage :error="error" />
  </div>
</template>
