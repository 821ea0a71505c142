<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { NotificationSettings } from '../../api/types'
import { adviceFor } from '../../notifications/advice'
import { t } from '../../notifications/words'
import { id } from '../../router/router'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Switch from '../../ui/Switch.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'

type Channel = NotificationSettings['channels'][number]

/** How I am told while I do not look. Every change is stored at once. */
const settings = read(() => '/me/notifications')
const contacts = read(() => '/me/contacts')
const now = computed(() => settings.answer.value)
const sending = useAction({ concurrent: true })
const problem = computed(() => settings.problem.value ?? contacts.problem.value)
const isSaved = ref(false)
const mustFollow = ref(false)

/** Only their own browsers know who somebody is at WeChat and WeCom. */
const browser: Channel | null = /wxwork/i.test(navigator.userAgent)
  ? 'wecom'
  : /micromessenger/i.test(navigator.userAgent)
    ? 'wechat'
    : null

/** The channels that reach me: first those in use, in their order. */
const channels = computed(() => {
  const reached = contacts.answer.value?.items ?? []
  const used = now.value?.channels ?? []
  const place = (channel: Channel) => (used.includes(channel) ? used.indexOf(channel) : used.length)
  return reached
    .map(each => ({ ...each, on: used.includes(each.channel) }))
    .sort((a, b) => place(a.channel) - place(b.channel))
})
const toLink = computed(
  () => contacts.answer.value?.linkable.filter(each => !channels.value.some(({ channel }) => channel === each)) ?? [],
)

const advice = computed(() => contacts.answer.value && adviceFor(hasRole('resident'), contacts.answer.value))
const own = computed(() => (hasRole('resident') ? t : t.staff))

const update = (action: () => Promise<void>) =>
  sending.run(async () => {
    isSaved.value = false
    await action()
    isSaved.value = true
  })

async function change(changed: Partial<NotificationSettings>) {
  const before = now.value!
  const { channels, optional, daily } = { ...before, ...changed }
  settings.set({ ...before, ...changed })
  await update(async () => {
    try {
      settings.set(await api.post('/me/notifications', { channels, optional, daily }))
    } catch (error) {
      settings.set(before)
      throw error
    }
  })
}

const without = (channel: Channel) => now.value!.channels.filter(each => each !== channel)
const toggle = (channel: Channel, on: boolean) =>
  change({ channels: on ? without(channel) : [...without(channel), channel] })
const toFront = (channel: Channel) => change({ channels: [channel, ...without(channel)] })

const link = (channel: Channel) =>
  update(async () => location.assign((await api.post(url('/me/contacts/{channel}/link', { channel }))).url))
const unlink = (channel: Channel) =>
  update(async () => contacts.set(await api.delete(url('/me/contacts/{channel}', { channel }))))

/** WeChat has led back here with a code. */
async function comeBack() {
  const query = new URLSearchParams(location.search)
  const authorization_code = query.get('code')
  if (!id.value || !authorization_code) return
  const path = url('/me/contacts/{channel}/accept', { channel: id.value })
  history.replaceState(null, '', '/notifications')
  await update(async () => {
    const linked = await api.post(path, { authorization_code, state: query.get('state') ?? '' })
    contacts.set(linked)
    mustFollow.value = !!linked.must_follow
  })
}

void comeBack()
</script>

<template>
  <Frame back="/me">
    <h1>{{ words.notifications }}</h1>
    <p class="how">{{ t.how }}{{ channels.length ? t.howElse : '' }}</p>
    <p v-if="!now || !contacts.answer.value" class="soft" role="status">{{ problem ? errorMessage(problem) : words.loading }}</p>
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
              <button v-else type="button" class="link" @click="unlink(channel)">{{ t.unlink }}</button>
            </div>
            <button v-if="on && position" type="button" class="button plain" :aria-label="t.first(t.names[channel] ?? channel)" @click="toFront(channel)">{{ t.toFront }}</button>
            <Switch :on="on" :label="t.names[channel] ?? channel" @toggle="toggle(channel, on)" />
          </li>
          <li v-for="channel in toLink" :key="channel">
            <div><p class="label">{{ t.names[channel] }}</p><p v-if="browser !== channel" class="soft">{{ t.openThere(t.names[channel] ?? channel) }}</p><p v-if="channel === 'wechat'" class="soft">{{ t.follow }}</p></div>
            <button v-if="browser === channel" type="button" class="button" @click="link(channel)">{{ t.link }}</button>
          </li>
          <li v-if="advice"><p>{{ t.advice[advice] }}</p></li>
        </ul>
      </section>
      <section v-if="channels.length">
        <h2>{{ t.what }}</h2>
        <ul>
          <li>
            <div><p class="label">{{ own.optional }}</p><p class="soft">{{ own.optionalHow }}</p></div>
            <Switch :on="now.optional" :label="own.optional" @toggle="change({ optional: !now.optional })" />
          </li>
          <li v-if="now.optional">
            <div><p class="label">{{ t.daily }}</p><p class="soft">{{ t.dailyHow }}</p></div>
            <Switch :on="now.daily" :label="t.daily" @toggle="change({ daily: !now.daily })" />
          </li>
        </ul>
        <p class="soft">{{ own.always }}</p>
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
.link {
  min-height: 2rem;
  padding: 0;
  border: 0;
  background: none;
  color: var(--river);
  font-size: var(--size-s);
  text-decoration: underline;
  cursor: pointer;
}
</style>
