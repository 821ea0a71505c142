<script setup lang="ts">
import { computed, ref } from 'vue'
import { endReason } from '../api/call'
import { lazyPage, path } from '../router/router'
import { account, restoreSession, renewing } from '../session/session'
import { setElder } from '../ui/elder'
import { isPublicPage, page } from './routes'

const SignIn = lazyPage(() => import('../signin/SignIn.vue'))
const Renewal = lazyPage(() => import('../signin/Renewal.vue'))

const ready = ref(false)
void restoreSession().finally(() => (ready.value = true))
setElder(!!localStorage.elder)
const isShown = computed(() => ready.value && !endReason.value)
const isRenewed = computed(() => renewing.value && !isPublicPage.value)
</script>

<template>
  <SignIn v-if="isShown && !account && !isPublicPage && path !== '/report'" />
  <template v-else-if="isShown">
    <Renewal v-if="isRenewed" />
    <!-- What has been typed stays while its writer signs in again. -->
    <div v-show="!isRenewed"><component :is="page" :key="(account?.account_id ?? '') + path" /></div>
  </template>
</template>
