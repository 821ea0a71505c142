<script setup lang="ts">
import { computed, ref } from 'vue'
import { endReason } from '../api/call'
import { lazyPage, path } from '../router/router'
import { account, restoreSession, renewing } from '../session/session'
import { setElder } from '../ui/elder'
import { isPublicPage, page } from './routes'

const SignIn = lazyPage(() => import('../signin/SignIn.vue'))
const Renewal = lazyPage(() => import('../signin/Renewal.vue'))

const isSessionRestored = ref(false)
void restoreSession().finally(() => (isSessionRestored.value = true))
setElder(!!localStorage.elder)
const isShown = computed(() => isSessionRestored.value && !endReason.value)
const showsRenewal = computed(() => renewing.value && !isPublicPage.value)
</script>

<template>
  <SignIn v-if="isShown && !account && !isPublicPage && path !== '/report'" />
  <template v-else-if="isShown">
    <Renewal v-if="showsRenewal" />
    <!-- What has been typed stays while its writer signs in again. -->
    <div v-show="!showsRenewal"><component :is="page" :key="(account?.account_id ?? '') + path" /></div>
  </template>
</template>
