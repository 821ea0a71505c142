<script setup lang="ts">
import { computed } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PublicMatter } from '../../api/types'
import { t } from '../../case/public/words'
import { account } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'

type Wish = 'support' | 'follow' | 'urge'

/** A neighbour's part in a public matter. What somebody tapped before signing in is done afterwards. */
const props = defineProps<{ matter: PublicMatter }>()
const emit = defineEmits<{ signIn: [] }>()
const of = { case_id: props.matter.case_id }

const reading = account.value && read(() => url('/nearby/{case_id}/following', of), { isPrivate: true })
const own = computed(() => reading?.answer.value)
const isKnown = computed(() => !reading || !!own.value)
const isOpen = computed(() => !props.matter.closed_at)
const sending = useAction()
const fault = computed(() => sending.error || (reading?.problem.value && errorMessage(reading.problem.value)))

const follow = () => api.post(url('/nearby/{case_id}/following', of), {})
const STEPS: Record<Wish | 'unfollow', () => Promise<unknown>> = {
  support: () => api.post(url('/cases/{case_id}/support', of), {}),
  follow,
  urge: () => follow().then(() => api.post(url('/cases/{case_id}/urging', of), {})),
  unfollow: () => api.post(url('/nearby/{case_id}/following/end', of), {}),
}

async function ask(step: keyof typeof STEPS) {
  if (!account.value) {
    history.replaceState({ wish: step }, '')
    return emit('signIn')
  }
  await sending.run(STEPS[step])
  refreshAll()
}

const wish = history.state?.wish as Wish | undefined
if (wish) history.replaceState(null, '')
if (wish && account.value) void ask(wish)
</script>

<template>
  <div class="stack">
    <p v-if="own?.follows" role="status"><strong>{{ own.mine ? t.isMine : own.affected ? t.isAffected : t.isFollowed }}</strong></p>
    <p v-if="own?.urged_today" role="status">{{ t.urgedToday }}</p>
    <template v-if="isKnown && isOpen">
      <button v-if="!own?.mine && !own?.affected" type="button" class="button main" :disabled="sending.busy" @click="ask('support')">{{ words.join }}</button>
      <template v-if="!own?.follows">
        <button type="button" class="button" :disabled="sending.busy" @click="ask('follow')">{{ t.follow }}</button>
        <p class="soft">{{ t.followHow }}</p>
      </template>
      <template v-if="own?.follows ? own.may_urge : matter.overdue && !own?.urged_today">
        <button type="button" class="button" :disabled="sending.busy" @click="ask('urge')">{{ t.urge }}</button>
        <p v-if="!own?.follows" class="soft">{{ t.urgeHow }}</p>
      </template>
    </template>
    <a v-if="own?.follows" class="button" :href="`/cases/${matter.case_id}`">{{ t.whole }}</a>
    <button v-if="own?.may_unfollow" type="button" class="button plain" :disabled="sending.busy" @click="ask('unfollow')">{{ own.affected ? t.takeBack : t.unfollow }}</button>
    <ErrorMessage :error="fault" />
  </div>
</template>
