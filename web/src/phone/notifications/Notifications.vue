<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { NotificationSettings } from '../../api/types'
import { channelAdvice } from '../../notifications/advice'
import { t } from '../../notifications/words'
import { id } from '../../router/router'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Switch from '../../ui/Switch.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'

type Channel = NotificationSettings['channels'][number]

// Notification settings. Every change is saved immediately.

const preferencesQuery = useQuery(() => '/me/notifications')
const contactsQuery = useQuery(() => '/me/contacts')
const preferences = computed(() => preferencesQuery.data.value)
const sending = useAction({ concurrent: true })
const problem = computed(() => preferencesQuery.error.value ?? contactsQuery.error.value)
const isSaved = ref(false)
/** The user has linked WeChat, but has yet to follow the official account. */
const mustFollow = ref(false)

/** WeChat and WeCom can only be linked from their own browsers. WeCom's user agent names both. */
function detectBrowserChannel(): Channel | null {
  if (/wxwork/i.test(navigator.userAgent)) return 'wecom'
  return /micromessenger/i.test(navigator.userAgent) ? 'wechat' : null
}
const browserChannel = detectBrowserChannel()

/** The user's channels: enabled ones first, in order of preference. */
const channels = computed(() => {
  const available = contactsQuery.data.value?.items ?? []
  const enabled = preferences.value?.channels ?? []
  const rank = (channel: Channel) => (enabled.includes(channel) ? enabled.indexOf(channel) : enabled.length)
  return available
    .map(each => ({ ...each, on: enabled.includes(each.channel) }))
    .sort((a, b) => rank(a.channel) - rank(b.channel))
})
const linkableChannels = computed(
  () =>
    contactsQuery.data.value?.linkable.filter(each => !channels.value.some(({ channel }) => channel === each)) ?? [],
)

const advice = computed(() => contactsQuery.data.value && channelAdvice(hasRole('resident'), contactsQuery.data.value))
const roleWords = computed(() => (hasRole('resident') ? t : t.staff))

const runUpdate = (action: () => Promise<void>) =>
  sending.run(async () => {
    isSaved.value = false
    await action()
    isSaved.value = true
  })

async function savePreferences(changed: Partial<NotificationSettings>) {
  const before = preferences.value!
  const { channels, optional, daily } = { ...before, ...changed }
  preferencesQuery.set({ ...before, ...changed })
  await runUpdate(async () => {
    try {
      preferencesQuery.set(await api.post('/me/notifications', { channels, optional, daily }))
    } catch (error) {
      preferencesQuery.set(before)
      throw error
    }
  })
}

const channelsExcept = (channel: Channel) => preferences.value!.channels.filter(each => each !== channel)
const toggleChannel = (channel: Channel, wasOn: boolean) =>
  savePreferences({ channels: wasOn ? channelsExcept(channel) : [...channelsExcept(channel), channel] })
const moveToFront = (channel: Channel) => savePreferences({ channels: [channel, ...channelsExcept(channel)] })

const link = (channel: Channel) =>
  runUpdate(async () => location.assign((await api.post(url('/me/contacts/{channel}/link', { channel }))).url))
const unlink = (channel: Channel) =>
  runUpdate(async () => contactsQuery.set(await api.delete(url('/me/contacts/{channel}', { channel }))))

/** Handle the redirect back from WeChat's authorisation page. */
async function finishLinking() {
  const query = new URLSearchParams(location.search)
  const authorization_code = query.get('code')
  if (!id.value || !authorization_code) return
  const path = url('/me/contacts/{channel}/accept', { channel: id.value })
  history.replaceState(null, '', '/notifications')
  await runUpdate(async () => {
    const linked = await api.post(path, { authorization_code, state: query.get('state') ?? '' })
    contactsQuery.set(linked)
    mustFollow.value = !!linked.must_follow
  })
}

void finishLinking()
</script>

<template>
  <Frame :title="words.notifications" back="/me">
    <p class="how">{{ t.how }}{{ channels.length ? t.howElse : '' }}</p>
    <p v-if="!preferences || !contactsQuery.data.value" class="soft" role="status">
      {{ problem ? errorMessage(problem) : words.loading }}
    </p>
    <template v-else>
      <p v-if="mustFollow" class="fault" role="alert">{{ t.mustFollow }}</p>
      <section>
        <h2>{{ t.channels }}</h2>
        <p v-if="channels.length > 1" class="soft">{{ t.order }}</p>
        <ul>
          <li v-for="({ channel, address, on }, position) in channels" :key="channel">
            <div>
              <p class="label">{{ t.names[channel] }}</p>
              <p v-if="address" class="soft">{{ address }}</p>
              <button v-else type="button" class="button plain unlink" @click="unlink(channel)">{{ t.unlink }}</button>
            </div>
            <button
              v-if="on && position"
              type="button"
              class="button plain"
              :aria-label="`${t.toFront} ${t.names[channel] ?? channel}`"
              @click="moveToFront(channel)"
            >
              {{ t.toFront }}
            </button>
            <Switch :on="on" :label="t.names[channel] ?? channel" @toggle="toggleChannel(channel, on)" />
          </li>
          <li v-for="channel in linkableChannels" :key="channel">
            <div>
              <p class="label">{{ t.names[channel] }}</p>
              <p v-if="browserChannel !== channel" class="soft">{{ t.openThere(t.names[channel] ?? channel) }}</p>
              <p v-if="channel === 'wechat'" class="soft">{{ t.follow }}</p>
            </div>
            <button v-if="browserChannel === channel" type="button" class="button" @click="link(channel)">
              {{ t.link }}
            </button>
          </li>
          <li v-if="advice">
            <p>{{ t.advice[advice] }}</p>
          </li>
        </ul>
      </section>
      <section v-if="channels.length">
        <h2>{{ t.what }}</h2>
        <ul>
          <li>
            <div>
              <p class="label">{{ roleWords.optional }}</p>
              <p class="soft">{{ roleWords.optionalHow }}</p>
            </div>
            <Switch
              :on="preferences.optional"
              :label="roleWords.optional"
              @toggle="savePreferences({ optional: !preferences.optional })"
            />
          </li>
          <li v-if="preferences.optional">
            <div>
              <p class="label">{{ t.daily }}</p>
              <p class="soft">{{ t.dailyHow }}</p>
            </div>
            <Switch :on="preferences.daily" :label="t.daily" @toggle="savePreferences({ daily: !preferences.daily })" />
          </li>
        </ul>
        <p class="soft">{{ roleWords.always }}</p>
        <p class="soft">{{ t.night }}</p>
      </section>
      <ErrorMessage :error="sending.error" />
      <p class="soft" role="status">{{ isSaved ? t.saved : '' }}</p>
    </template>
  </Frame>
</template>

<style scoped>
.how {
  margin-top: var(--gap-2);
}
section {
  display: grid;
  gap: var(--gap-2);
  margin: var(--gap-6) 0;
}
ul {
  display: grid;
  gap: 1px;
  overflow: hidden;
  border: 1px solid var(--card-edge);
  border-radius: var(--rounder);
  background: var(--line);
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-3);
  min-height: 4rem;
  padding: var(--gap-3) var(--gap-4);
  background: var(--paper);
}
li > :first-child {
  flex: 1;
}
.unlink {
  padding: 0;
}
</style>
