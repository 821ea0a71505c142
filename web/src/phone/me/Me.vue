<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { canStartOffline } from '../../lib/capabilities'
import { waiting } from '../../outbox/outbox'
import { account, hasRole, signOut } from '../../session/session'
import { isElder, setElder } from '../../ui/elder'
import Switch from '../../ui/Switch.vue'
import { inChinese, setLanguage, words } from '../../words/words'
import Frame from '../Frame.vue'
import Sessions from './Sessions.vue'
import { t } from './words'

const WindowLimits = defineAsyncComponent(() => import('../../signin/window/WindowLimits.vue'))

const GuestDeletion = defineAsyncComponent(() => import('../../signin/guest/Deletion.vue'))
const GuestInfo = defineAsyncComponent(() => import('../../signin/guest/GuestInfo.vue'))

const isStoragePersistent = ref(false)
const isStaff = !hasRole('resident')
/** The user signed in with a code from the service counter ("window"). */
const isWindowSession = !!account.value?.by_window_code
void navigator.storage?.persisted?.().then(isPersistent => (isStoragePersistent.value = isPersistent))

/** Sign out, which needs the network. A guest first confirms that they need their lookup code to return. */
function confirmSignOut() {
  if (account.value?.guest === 'lookup_code' && !confirm(t.codeIsNeeded)) return
  signOut().catch(() => alert(words.unreachable))
}
</script>

<template>
  <Frame>
    <h1>{{ account?.display_name }}</h1>
    <WindowLimits v-if="isWindowSession" />
    <GuestInfo v-if="account?.guest" />
    <GuestDeletion v-if="account?.guest" />
    <ul>
      <li>
        <div>
          <p class="label">{{ words.elderMode }}</p>
          <p class="soft">{{ t.elderModeHow }}</p>
        </div>
        <Switch :on="isElder" :label="words.elderMode" @toggle="setElder(!isElder)" />
      </li>
      <li>
        <p class="label">{{ t.language }}</p>
        <button
          type="button"
          class="button"
          :lang="inChinese() ? 'en' : 'zh-CN'"
          @click="setLanguage(inChinese() ? 'en' : 'zh-CN')"
        >
          {{ words.otherLanguage }}
        </button>
      </li>
      <li>
        <div>
          <p class="label">{{ t.storage }}</p>
          <p class="soft">{{ isStoragePersistent ? t.storageSafe : t.storageAtRisk }}</p>
          <p v-if="!canStartOffline" class="soft">{{ t.noOfflineStart }}</p>
        </div>
      </li>
      <li v-if="!isWindowSession && account?.guest !== 'lookup_code'">
        <div>
          <a href="/notifications">{{ words.notifications }}</a>
          <p class="soft">{{ t.notificationsHow }}</p>
        </div>
      </li>
      <li v-if="!isStaff && !isWindowSession && !account?.guest">
        <div>
          <a href="/data">{{ words.ownData }}</a>
          <p class="soft">{{ t.ownDataHow }}</p>
        </div>
      </li>
      <li v-if="isStaff">
        <a href="/security">{{ t.security }}</a>
      </li>
    </ul>
    <Sessions v-if="!isWindowSession" />
    <p v-if="waiting.length" class="soft">{{ t.signOutWaits(waiting.length) }}</p>
    <button type="button" class="button" @click="confirmSignOut">{{ words.signOut }}</button>
  </Frame>
</template>

<style scoped>
ul {
  display: grid;
  gap: 1px;
  margin: var(--gap-4) 0;
  overflow: hidden;
  border: 1px solid var(--card-edge);
  border-radius: var(--rounder);
  background: var(--line);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-4);
  min-height: 4rem;
  padding: var(--gap-3) var(--gap-4);
  background: var(--paper);
}
li > div {
  flex: 1 1 8rem;
  min-width: 0;
}
li .button {
  flex: none;
}
</style>
